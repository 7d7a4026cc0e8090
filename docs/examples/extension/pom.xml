<?xml version="1.0" encoding="UTF-8"?>
<!-- Copy this directory to start your own extension. Run "mvn install -DskipTests" once in a checkout of Sunder, or specify a
     release: mvn test -Dsunder.version=VERSION -Dsunder.repository=/path/to/its/maven -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>stutter</artifactId>
  <version>1</version>
  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <sunder.version>1.0.0-SNAPSHOT</sunder.version>
  </properties>
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-bom</artifactId>
        <version>${sunder.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <!-- Contains the classes that an extension implements. Sunder provides them at run time. -->
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-junit</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Needed for simulations, unless your tests have a Kafka client, which includes it. -->
    <dependency>
      <groupId>com.github.luben</groupId>
      <artifactId>zstd-jni</artifactId>
      <version>1.5.7-28</version>
      <scope>test</scope>
    </dependency>
    <!-- Needed for nodes in containers, which are the default on systems other than Linux. -->
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
      <version>2.0.5</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>release-folder</id>
      <activation>
        <property>
          <name>sunder.repository</name>
        </property>
      </activation>
      <repositories>
        <repository>
          <id>sunder</id>
          <url>file://${sunder.repository}</url>
        </repository>
      </repositories>
    </profile>
  </profiles>
  <build>
    <finalName>stutter</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <!-- Sunder's containers remove themselves. Delete this if other containers of yours rely on Ryuk. -->
          <environmentVariables>
            <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
          </environmentVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
