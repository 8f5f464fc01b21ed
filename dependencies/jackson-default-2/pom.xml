<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.hypha</groupId>
    <artifactId>hypha-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>jackson-default-2</artifactId>
  <packaging>pom</packaging>
  <name>Hypha :: jackson-default-2</name>
  <description>Puts Jackson one level deeper in the tree of dependencies, so that Maven prefers an application's own version</description>

  <dependencies>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>jackson-default-3</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
  </dependencies>
</project>
