package dev.hypha.cli.internal.run.description;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RunDescriptionTest {
    private static RunDescription describe(String ofProgram, String... ofWorkers) {
        return RunDescription.of(
                null,
                JvmOptions.of(List.of(ofProgram.split(" "))),
                new RunDescription.ForWorkers(List.of(ofWorkers), Map.of(), Map.of(), true, Optional.empty()));
    }

    @Test
    void aCommandLineHasWhatChangesCodeButNoPasswordAndNoPort() {
        RunDescription run = describe(
                "-Xmx1g -ea -Xss8m -agentlib:jdwp=address=5005 -Dcom.sun.management.jmxremote.port=1"
                        + " -Ddb.password=a=b -Dflag -Djdk.xml.maxOccurLimit=0 -Dhypha.aot.cache=x -Duser.timezone=UTC");

        assertEquals(List.of("-ea", "-Xss8m", "-Djdk.xml.maxOccurLimit=0"), run.workerArguments());
        assertEquals(Map.of("db.password", "a=b", "flag", ""), run.privateProperties());
    }

    @Test
    void anOptionOfTheWorkersWinsAndIsACondition() {
        RunDescription run = describe("-Dtax=19 -Djava.io.tmpdir=/a", "-Dtax=7", "-Djava.io.tmpdir=/b");

        assertEquals(Map.of(), run.privateProperties());
        assertEquals(Set.of(), run.propertiesOfThisMachine());
        assertEquals(Map.of("property tax", "7", "option --host-defaults", "true"), run.conditions());
    }

    @Test
    void onlyWorkersOnThisMachineGetItsPathsAndProxies() {
        RunDescription run = describe("-Djavax.net.ssl.trustStore=a -Dhttps.proxyHost=b -Dtax=7");

        assertEquals(3, run.privateProperties().size());
        assertEquals(Map.of("tax", "7"), run.forOtherMachines().privateProperties());
    }
}
