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

  <artifactId>netty-shaded</artifactId>
  <name>Hypha :: netty-shaded</name>
  <description>Netty in the package hypha.shaded, so that an application can have any version of it</description>

  <!-- Optional, so that applications do not get them. -->
  <dependencies>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-resolver-dns</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-classes</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-x86_64</classifier>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-aarch_64</classifier>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <!-- The result goes to target/classes, so that the other modules compile without the phase package. -->
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <phase>generate-sources</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/relocated.zip</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <exclude>dev.hypha:*</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <includes>
                    <include>io/netty/**</include>
                    <include>META-INF/native/*</include>
                    <include>META-INF/maven/io.netty/netty-tcnative-classes/pom.properties</include>
                  </includes>
                </filter>
              </filters>
              <relocations>
                <!-- Only the packages: properties such as io.netty.maxDirectMemory keep their names. One relocation with
                     includes would match each of them against every name, which takes several times as long. -->
                <relocation>
                  <pattern>io.netty.bootstrap.</pattern>
                  <shadedPattern>hypha.shaded.io.netty.bootstrap.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty.buffer.</pattern>
                  <shadedPattern>hypha.shaded.io.netty.buffer.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty.channel.</pattern>
                  <shadedPattern>hypha.shaded.io.netty.channel.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty.handler.</pattern>
                  <shadedPattern>hypha.shaded.io.netty.handler.</shadedPattern>
                  <excludes>
                    <exclude>io.netty.handler.ssl.noOpenSsl</exclude>
                  </excludes>
                </relocation>
                <relocation>
                  <pattern>io.netty.internal.</pattern>
                  <shadedPattern>hypha.shaded.io.netty.internal.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty.resolver.</pattern>
                  <shadedPattern>hypha.shaded.io.netty.resolver.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty.util.</pattern>
                  <shadedPattern>hypha.shaded.io.netty.util.</shadedPattern>
                </relocation>
                <!-- A native library takes the package of its classes from its own name. -->
                <relocation>
                  <pattern>META-INF/native/libnetty</pattern>
                  <shadedPattern>META-INF/native/libhypha_shaded_netty</shadedPattern>
                  <rawString>true</rawString>
                </relocation>
                <relocation>
                  <pattern>META-INF/maven/io.netty/netty-tcnative-classes/pom</pattern>
                  <shadedPattern>hypha/shaded/tcnative</shadedPattern>
                  <rawString>true</rawString>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.outputDirectory}"/>
                <unzip src="${project.build.directory}/relocated.zip" dest="${project.build.outputDirectory}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
