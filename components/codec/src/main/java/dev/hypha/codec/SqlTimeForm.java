package dev.hypha.codec;

import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/// The dates and times of `java.sql`: their milliseconds, and one more number.
///
/// A timestamp keeps its instant, and adds its nanoseconds. A date or a time means what the clock of the JVM's zone
/// shows, so it adds the offset of that zone. Otherwise a birthday would arrive a day earlier on a node further west.
@SuppressWarnings("JavaUtilDate") // applications have such values
enum SqlTimeForm implements PlainForm {
    DATE(Date.class),
    TIME(Time.class),
    TIMESTAMP(Timestamp.class);

    private static final List<Integer> FIELDS = List.of(
            Calendar.ERA,
            Calendar.YEAR,
            Calendar.DAY_OF_YEAR,
            Calendar.HOUR_OF_DAY,
            Calendar.MINUTE,
            Calendar.SECOND,
            Calendar.MILLISECOND);

    final Class<?> type;

    SqlTimeForm(Class<?> type) {
        this.type = type;
    }

    @Override
    public Object toPlain(Object value, int depthMax) {
        long millis = ((java.util.Date) value).getTime();
        return List.of(
                millis,
                value instanceof Timestamp stamp
                        ? stamp.getNanos()
                        : TimeZone.getDefault().getOffset(millis));
    }

    @Override
    public Object fromPlain(@Nullable Object plain) {
        List<?> parts = PlainForm.parts(plain, 2);
        long millis = (Long) parts.get(0);
        int more = (Integer) parts.get(1);
        return switch (this) {
            case DATE -> new Date(inZone(millis, more, TimeZone.getDefault()));
            case TIME -> new Time(inZone(millis, more, TimeZone.getDefault()));
            case TIMESTAMP -> {
                Timestamp stamp = new Timestamp(millis);
                stamp.setNanos(more);
                yield stamp;
            }
        };
    }

    /// The instant at which a zone's clock shows what the sender's has shown.
    static long inZone(long millis, int sendersOffset, TimeZone zone) {
        if (zone.getOffset(millis) == sendersOffset) {
            return millis;
        }
        Calendar there = new GregorianCalendar(new SimpleTimeZone(sendersOffset, ""), Locale.ROOT);
        there.setTimeInMillis(millis);
        Calendar here = new GregorianCalendar(zone, Locale.ROOT);
        here.clear();
        FIELDS.forEach(each -> here.set(each, there.get(each)));
        return here.getTimeInMillis();
    }
}
