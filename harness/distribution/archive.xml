<?xml version="1.0" encoding="UTF-8"?>
<!-- The layout of the release archive, from which the images are also built. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <fileSets>
    <fileSet>
      <directory>${project.basedir}/../..</directory>
      <outputDirectory/>
      <includes>
        <include>sunder</include>
        <include>LICENSE</include>
        <include>README.md</include>
        <include>CHANGELOG.md</include>
        <include>CONTRIBUTING.md</include>
        <include>docs/**</include>
        <include>histories/examples/**</include>
      </includes>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}</directory>
      <outputDirectory/>
      <includes>
        <include>Dockerfile</include>
      </includes>
    </fileSet>
    <!-- VERSION tells the launcher that this is a release. The example projects also get its version. -->
    <fileSet>
      <directory>${project.basedir}/archive</directory>
      <outputDirectory/>
      <filtered>true</filtered>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/sunder/lib</directory>
      <outputDirectory>lib</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>${project.basedir}/../../target-broker/target/broker/lib</directory>
      <outputDirectory>broker/lib</outputDirectory>
    </fileSet>
    <!-- The bill of materials, which the profile "release" writes. -->
    <fileSet>
      <directory>${project.basedir}/../../target</directory>
      <outputDirectory/>
      <includes>
        <include>sunder-${project.version}.cdx.json</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
