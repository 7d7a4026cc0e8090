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
  <artifactId>sunder-assess</artifactId>
  <name>Sunder :: assess</name>
  <description>Tests a user's configuration against the failures that aim at it</description>

  <dependencies>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-histories</artifactId>
    </dependency>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-workloads</artifactId>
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
      <groupId>io.sunder</groupId>
      <artifactId>sunder-campaign</artifactId>
    </dependency>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-kafka-faults</artifactId>
    </dependency>
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-simulation</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
    <!-- A violation is reported with the known bug that it matches. -->
    <dependency>
      <groupId>io.sunder</groupId>
      <artifactId>sunder-known-bugs</artifactId>
      <scope>runtime</scope>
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
      </dependencies>
    </profile>
  </profiles>
</project>
