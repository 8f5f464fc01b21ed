<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.hypha</groupId>
    <artifactId>hypha-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>samples</artifactId>
  <name>Hypha :: samples</name>
  <description>Runnable examples</description>

  <dependencies>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>annotations</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>runtime-local</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>runtime-cluster</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>observability-prometheus</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- `hypha node` with the samples' functions; they work for graph jobs too. -->
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>cli</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>testkit</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>testkit-cluster</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>stream</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>quickstart</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.hypha</groupId>
      <artifactId>storage-s3</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>dev.hypha</groupId>
              <artifactId>processor</artifactId>
              <version>${project.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
        <executions>
          <!-- What is different in the next versions of some samples. By the goal for tests, as the other takes
               its output for the module's. -->
          <execution>
            <id>upgraded</id>
            <phase>process-classes</phase>
            <goals>
              <goal>testCompile</goal>
            </goals>
            <configuration>
              <skip>false</skip>
              <compileSourceRoots>
                <root>${project.basedir}/src/main/upgraded</root>
              </compileSourceRoots>
              <outputDirectory>${project.build.directory}/upgraded</outputDirectory>
              <generatedTestSourcesDirectory>${project.build.directory}/generated-sources/upgraded</generatedTestSourcesDirectory>
            </configuration>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- Without what the execution above has generated. -->
              <compileSourceRoots>
                <root>${project.basedir}/src/test/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The stream programs without any function, so that every node of the archive can run the files in jobs. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <archive>
                <manifestEntries>
                  <!-- Beside it in the archive, where samples.jar alone must run all samples. -->
                  <Class-Path>quickstart.jar</Class-Path>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
          <execution>
            <id>programs</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>programs</classifier>
              <includes>
                <include>dev/hypha/samples/stream/**</include>
                <include>META-INF/services/dev.hypha.stream.spi.StreamExtension</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- As the parent's profile of this name. The scripts are in no folder of sources. -->
    <profile>
      <id>checks-on-25</id>
      <activation>
        <jdk>[25,)</jdk>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <configuration>
              <java combine.self="override">
                <includes>
                  <include>src/main/java/**/*.java</include>
                  <include>src/test/java/**/*.java</include>
                  <include>scripts/*.java</include>
                </includes>
                <!-- The formatter cannot read `import module`, so it gets an ordinary import that sorts first. -->
                <replaceRegex>
                  <name>hide imports of modules</name>
                  <searchRegex>^import module ([\w.]+);</searchRegex>
                  <replacement>import _module.$1.*;</replacement>
                </replaceRegex>
                <!-- It would also put a space into `//DEPS`. -->
                <replaceRegex>
                  <name>hide dependencies</name>
                  <searchRegex>^//DEPS\b</searchRegex>
                  <replacement>// _DEPS</replacement>
                </replaceRegex>
                <palantirJavaFormat>
                  <version>${palantir-java-format.version}</version>
                  <formatJavadoc>false</formatJavadoc>
                </palantirJavaFormat>
                <removeUnusedImports/>
                <replaceRegex>
                  <name>restore dependencies</name>
                  <searchRegex>^// _DEPS\b</searchRegex>
                  <replacement>//DEPS</replacement>
                </replaceRegex>
                <replaceRegex>
                  <name>restore imports of modules</name>
                  <searchRegex>^import _module\.([\w.]+)\.\*;</searchRegex>
                  <replacement>import module $1;</replacement>
                </replaceRegex>
              </java>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
