<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Copyright the Hanse authors -->
<!-- The unmodified web3sdk. ../clients.mjs fetches it and compiles the test program against it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>hanse</groupId>
  <artifactId>fisco2-web3sdk</artifactId>
  <version>1</version>
  <properties>
    <sdk.version>2.6.4</sdk.version>
    <sdk.directory>web3sdk</sdk.directory>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.fisco-bcos</groupId>
      <artifactId>web3sdk</artifactId>
      <version>${sdk.version}</version>
      <exclusions>
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-log4j12</artifactId>
        </exclusion>
        <!-- The Solidity compiler of version 2.4 is not in Maven Central. -->
        <exclusion>
          <groupId>org.ethereum</groupId>
          <artifactId>solcJ-all</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>1.7.36</version>
    </dependency>
  </dependencies>
  <build>
    <directory>${project.basedir}/../../../../build/fisco2/${sdk.directory}</directory>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration><outputDirectory>${project.build.directory}/libraries</outputDirectory></configuration>
      </plugin>
    </plugins>
  </build>
</project>
