<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.sunder</groupId>
    <artifactId>sunder-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>sunder-known-bugs</artifactId>
  <name>Sunder :: known bugs</name>
  <description>The recognizers of Kafka's bugs, and the scenarios that reproduce them</description>

  <dependencies>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-histories</artifactId>
    </dependency>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-report</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <!-- The scenarios use its runtime and faults, and those of kafka-faults. -->
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-simulation</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>it.unimi.dsi</groupId>
      <artifactId>fastutil-core</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-campaign</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-cli</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-histories</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-report</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.sunder</groupId>
          <artifactId>sunder-cli</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
