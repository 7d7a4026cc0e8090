<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.sunder</groupId>
    <artifactId>sunder-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>sunder-spark</artifactId>
  <name>Sunder :: Spark</name>
  <description>Checks histories on Apache Spark</description>

  <dependencies>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-histories</artifactId>
    </dependency>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-testkit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <!-- Only its history generator is used, which needs nothing but sunder-histories. -->
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.spark</groupId>
      <artifactId>spark-core_2.13</artifactId>
      <version>4.3.0</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>extensions</id>
      <activation>
        <file>
          <exists>${basedir}/../../harness/extensions/pom.xml</exists>
        </file>
      </activation>
      <dependencies>
        <!-- Only its checker is used, as a service. That needs nothing but sunder-histories. -->
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-applications</artifactId>
          <scope>runtime</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <finalName>sunder-spark</finalName>
          <shadedArtifactAttached>true</shadedArtifactAttached>
          <shadedClassifierName>job</shadedClassifierName>
          <minimizeJar>true</minimizeJar>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <!-- Spark provides these, and their native code cannot be relocated. -->
          <artifactSet>
            <excludes>
              <exclude>com.github.luben:zstd-jni</exclude>
              <exclude>io.netty:*</exclude>
            </excludes>
          </artifactSet>
          <filters>
            <filter>
              <artifact>tools.jackson.core:*</artifact>
              <includes>
                <include>**</include>
              </includes>
            </filter>
            <!-- The minimizer keeps the provider of a service that is in use, and the classes that it needs. -->
            <filter>
              <artifact>io.sunder:sunder-applications</artifact>
              <excludes>
                <exclude>META-INF/services/io.sunder.harness.*</exclude>
              </excludes>
            </filter>
          </filters>
          <!-- Spark's own Jackson comes first on the class path, and may be too old for ours. -->
          <relocations>
            <relocation>
              <pattern>com.fasterxml.jackson</pattern>
              <shadedPattern>io.sunder.shaded.com.fasterxml.jackson</shadedPattern>
            </relocation>
            <relocation>
              <pattern>tools.jackson</pattern>
              <shadedPattern>io.sunder.shaded.tools.jackson</shadedPattern>
            </relocation>
            <relocation>
              <pattern>org.apache.commons.io</pattern>
              <shadedPattern>io.sunder.shaded.org.apache.commons.io</shadedPattern>
            </relocation>
          </relocations>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
              <mainClass>io.sunder.histories.spark.CheckJob</mainClass>
            </transformer>
          </transformers>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- A Spark installation for the tests, without the libraries that the job's jar must contain. -->
          <execution>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <excludeGroupIds>io.sunder,tools.jackson,it.unimi.dsi,de.siegmar,info.picocli</excludeGroupIds>
              <outputDirectory>${project.build.directory}/spark-home/jars</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
