package dev.hypha.spi.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VisibleDevicesTest {
    @Test
    void unitsCountTheDevicesThatTheNodeWasGiven() {
        assertEquals("0,3", new VisibleDevices(Optional.empty()).select("gpu", List.of(0, 3)));
        VisibleDevices ofSlurm = new VisibleDevices(Optional.of("2, GPU-8932f937"));
        assertEquals("2,GPU-8932f937", ofSlurm.select("gpu", List.of(0, 1)));
        assertEquals("", ofSlurm.select("gpu", List.of()));
        String refusal = assertThrows(IllegalStateException.class, () -> ofSlurm.select("gpu", List.of(2)))
                .getMessage();
        assertTrue(refusal.startsWith("HYP-PROC-004 the node has no device for unit 2"), refusal);
    }
}
