<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- No parent: a project that imports this BOM would also get the parent's versions of Kafka and Netty. -->
  <groupId>io.sunder</groupId>
  <artifactId>sunder-bom</artifactId>
  <version>1.0.0-rc2</version>
  <packaging>pom</packaging>
  <name>Sunder :: BOM</name>
  <description>One version for all of Sunder's artifacts</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-histories</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-workloads</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-proxy</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-target-broker</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.sunder</groupId>
        <artifactId>sunder-spark</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.1.4</version>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <version>3.1.4</version>
      </plugin>
      <!-- Lets "mvn spotless:apply" pass over this module. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>
</project>
