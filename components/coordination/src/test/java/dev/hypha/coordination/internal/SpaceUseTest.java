package dev.hypha.coordination.internal;

import static dev.hypha.security.Permission.ADMINISTER;
import static dev.hypha.security.Permission.CALL;
import static dev.hypha.security.Permission.READ_STATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.coordination.internal.SpaceUse.Right;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Users' policies have these names and permissions.
class SpaceUseTest {
    private static final String READ_PLANS = "dev.hypha.coordination.read.rollout";
    private static final String WRITE_PLANS = "dev.hypha.coordination.write.rollout";

    @Test
    void plansAlsoTakeTheRightOfAnOperatorIfThePolicyHasAVersion() {
        assertEquals(
                List.of(new Right(CALL, READ_PLANS), new Right(READ_STATE, READ_PLANS)),
                SpaceUse.READ.rightsTo("rollout", true));
        assertEquals(
                List.of(new Right(CALL, WRITE_PLANS), new Right(ADMINISTER, WRITE_PLANS)),
                SpaceUse.WRITE.rightsTo("rollout", true));
        assertEquals(List.of(new Right(CALL, WRITE_PLANS)), SpaceUse.WRITE.rightsTo("rollout", false));
    }

    @Test
    void otherSpacesTakeOneRight() {
        assertEquals(
                List.of(new Right(CALL, "dev.hypha.coordination.read.shop")), SpaceUse.READ.rightsTo("shop", true));
        assertEquals(
                List.of(new Right(ADMINISTER, "dev.hypha.coordination.operate")),
                SpaceUse.WRITE.rightsTo("hypha", true));
    }
}
