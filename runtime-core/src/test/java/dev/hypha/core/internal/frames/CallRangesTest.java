package dev.hypha.core.internal.frames;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hypha.transport.Features;
import dev.hypha.transport.FrameType;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallRangesTest {
    @ParameterizedTest
    @ValueSource(longs = {Features.ALL, Features.ALL & ~Features.CALL_RANGES})
    void rangesStandForTheSameFramesInTheSameOrder(long features) {
        Random random = new Random(1);
        List<ControlFrame> frames = new ArrayList<>();
        for (long run = 0, id = 1; run < 50; run++, id += random.nextInt(-1, 2)) {
            byte type = random.nextBoolean() ? FrameType.QUEUED : FrameType.STARTED;
            for (int left = 1 << random.nextInt(12), flags = random.nextInt(2); left > 0; left--) {
                frames.add(new ControlFrame(type, flags, id++));
            }
        }
        List<RangeFrame> sent = new ArrayList<>();
        CallRanges ranges = new CallRanges(sent::add, features);
        frames.forEach(ranges::add);
        ranges.finish();

        assertEquals(
                frames,
                sent.stream()
                        .flatMap(range -> IntStream.range(0, range.count())
                                .mapToObj(each -> new ControlFrame(
                                        range.first().type(),
                                        range.first().flags(),
                                        range.first().id() + each)))
                        .toList());
        assertEquals(
                features == Features.ALL ? RangeFrame.COUNT_MAX : 1,
                sent.stream().mapToInt(RangeFrame::count).max().orElseThrow());
    }
}
