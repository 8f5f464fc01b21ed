# shellcheck shell=bash
# For the scripts in this folder: compiles the tests and lists their libraries if that has not been done, and leaves
# the folder with the programs of a JDK 25 in BIN.

for home in "${JAVA_HOME:-}" /usr/lib/jvm/* ''; do
    ! grep -qs '^JAVA_VERSION="25' "$home/release" || break
done
readonly BIN=${home:+$home/bin/}

if [[ ! target/test.classpath -nt pom.xml || ! target/test.classpath -nt ../../pom.xml ]]; then
    echo "Compiling the tests (it takes a minute or two, once)" >&2
    (cd ../.. && ./mvnw -q -Dquick -pl :compatibility -am -Dmdep.outputFile=target/test.classpath -Dmdep.regenerateFile \
        test-compile org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath)
fi
