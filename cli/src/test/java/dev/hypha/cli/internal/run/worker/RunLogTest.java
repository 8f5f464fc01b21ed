package dev.hypha.cli.internal.run.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.testkit.internal.ChildJvm;
import dev.hypha.testkit.internal.JvmCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("process")
class RunLogTest {
    static final class Worker {
        public static void main(String[] arguments) throws ClassNotFoundException {
            RunLog.start();
            Class<?> ofChildren = Class.forName("dev.hypha.processes.internal.node.OutputTail");
            System.out.println("shown: " + LoggerFactory.getLogger(ofChildren).isInfoEnabled() + " "
                    + LoggerFactory.getLogger(RunLog.class).isInfoEnabled());
        }
    }

    @Test
    void theOutputOfChildrenIsShownAndHyphasOtherInformationIsNot() throws Exception {
        try (ChildJvm worker = JvmCommand.of(Worker.class).start()) {
            assertEquals("true false", worker.awaitGroup("shown: (.*)"));
        }
    }
}
