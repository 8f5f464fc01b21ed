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

  <artifactId>distribution-ledger-hiero</artifactId>
  <packaging>pom</packaging>
  <name>Hypha :: distribution-ledger-hiero</name>
  <description>The add-on with the engine of ledgers, in target/hypha-ledger-hiero</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>ledger-hiero</artifactId>
      <version>${project.version}</version>
      <!-- The archive has these. -->
      <exclusions>
        <exclusion>
          <groupId>dev.hypha</groupId>
          <artifactId>ledger</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.bouncycastle</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Its classes write the list of licences. -->
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>distribution</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <version>2.10.0</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <force>true</force>
              <acceptPomPackaging>true</acceptPomPackaging>
              <encoding>UTF-8</encoding>
              <excludedScopes>test,provided</excludedScopes>
              <excludedGroups>dev\.hypha</excludedGroups>
              <fileTemplate>${project.basedir}/../src/licenses.ftl</fileTemplate>
              <outputDirectory>${project.build.directory}/licenses</outputDirectory>
              <thirdPartyFilename>libraries.tsv</thirdPartyFilename>
              <!-- The name of a file in src/home/licenses/texts, and what POMs call that licence. -->
              <licenseMerges>
                <licenseMerge>Apache-2.0|Apache 2.0|Apache License 2.0|Apache License, Version 2.0|The Apache License, Version 2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0</licenseMerge>
                <licenseMerge>MIT|The MIT License|MIT license</licenseMerge>
                <licenseMerge>EDL-1.0|Eclipse Distribution License - v 1.0</licenseMerge>
                <licenseMerge>EPL-1.0|Eclipse Public License - v 1.0</licenseMerge>
                <licenseMerge>LGPL-2.1-only|LGPL-2.1-or-later|GNU LESSER GENERAL PUBLIC LICENSE, Version 2.1</licenseMerge>
                <licenseMerge>MPL-2.0|Mozilla Public License, Version 2.0</licenseMerge>
                <licenseMerge>Public-Domain|Public Domain</licenseMerge>
              </licenseMerges>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>old-archive</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/hypha-ledger-hiero</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/assembly.xml</descriptor>
              </descriptors>
              <finalName>hypha-ledger-hiero</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>licenses</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.command}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-cp</argument>
                <argument>../target/classes</argument>
                <argument>dev.hypha.distribution.AddOnPackaging</argument>
                <argument>target/hypha-ledger-hiero/add-ons/ledger-hiero</argument>
                <argument>target/licenses/libraries.tsv</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
