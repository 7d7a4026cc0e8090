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
  <artifactId>sunder-extensions</artifactId>
  <packaging>pom</packaging>
  <name>Sunder :: extensions</name>
  <description>Lists the extensions. Without this directory, the other modules build and do the whole mission</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <modules>
    <module>simulation/simulator</module>
    <module>kafka-faults</module>
    <module>simulation</module>
    <module>known-bugs</module>
    <module>applications</module>
    <module>assess</module>
    <module>hunt</module>
  </modules>
</project>
