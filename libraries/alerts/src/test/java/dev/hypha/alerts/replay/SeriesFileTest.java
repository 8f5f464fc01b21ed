package dev.hypha.alerts.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hypha.text.TextFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesFileTest {
    @TempDir
    Path folder;

    private SeriesFile read(String text, ReadOptions options) throws IOException {
        return SeriesFile.read(Files.writeString(folder.resolve("m.csv"), text), options);
    }

    private SeriesFile read(String text) throws IOException {
        return read(text, ReadOptions.DEFAULT);
    }

    private static List<String> samples(SeriesFile file) {
        return file.series().getFirst().samples().stream()
                .map(it -> it.time() + " " + it.value())
                .toList();
    }

    private static ReadOptions in(String zone, Optional<Boolean> dayFirst, Optional<String> series) {
        return new ReadOptions(TextFormat.OPEN, ZoneId.of(zone), dayFirst, Optional.empty(), series);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-14 15:30:00",
                "2026-03-14T15:30:00Z",
                "2026-03-14T15:30:00.000Z",
                "2026-03-14T16:30:00+01:00",
                "2026-03-14 10:30:00-0500",
                "2026-03-14 15:30:00+00",
                "2026-03-14 15:30:00 +0000 UTC",
                "2026-03-14T16:30+01:00[Europe/Berlin]",
                "2026/03/14 15:30",
                "2026.03.14 15:30",
                "14.03.2026 15:30",
                "14.03.26 15:30:00",
                "3/14/2026 3:30 PM",
                "3/14/26 15:30",
                "14/03/2026 15:30:00",
                "14-03-2026 15:30",
                "14-Mar-2026 15:30",
                "Mar 14, 2026, 3:30:00\u202fPM",
                "March 14th 2026 at 3:30pm",
                "Sat, 14 Mar 2026 15:30:00 GMT",
                "Sat Mar 14 08:30:00 PDT 2026",
                "Sat Mar 14 2026 16:30:00 GMT+0100 (Central European Standard Time)",
                "14/Mar/2026:15:30:00 +0000",
                "20260314T153000Z",
                "20260314153000",
                "202603141530",
                "1773502200",
                "1773502200.0",
                "1773502200000",
                "1773502200000000",
                "1773502200000000000",
                "1.7735022E9",
                "46095.6458333333"
            })
    void commonSpellingsOfATimeAreRead(String time) throws IOException {
        assertEquals(List.of("2026-03-14T15:30:00Z 1.5"), samples(read("time,value\n\"" + time + "\",1.5\n")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-14 15:30:00,1200.5\n2026-03-14 15:35:00,2\n",
                "\ufeffsep=,\r\n\"Time\",\"10.0.0.1:9100\"\r\n2026-03-14 15:30:00,1200.5\r\n2026-03-14 15:35:00,2\r\n",
                "Id,m1\nStatusCode,Complete\nMessages,\nFull label,CPU\nLabel,CPU\n2026/03/14 15:35:00,2\n2026/03/14 15:30:00,1200.5\n",
                "Load of March\n\nDatum;Uhrzeit;Wert\n14.03.2026;15:30;1.200,5\n14.03.2026;15:32;\n14.03.2026;15:35;2\n;;\n",
                ",timestamp,value,label\n0,2026-03-14 15:30:00,1200.5,0\n1,2026-03-14 15:35:00,2,1\n",
                "value\thost\ttime\n1,200.5\ta\t1773502200\nNaN\ta\t1773502300\n2\ta\t1773502500\n",
                "# exported\nTime,Latency\n2026-03-14 15:30:00,1.2005 K\nTime,Latency\n2026-03-14 15:35:00,2\n",
                "Time,Share\n2026-03-14 15:30:00,1200.5%\n2026-03-14 15:33:00,#N/A\n2026-03-14 15:35:00,2%\n",
                "2026-03-14 15:30:00 1200.5\n2026-03-14 15:35:00 2\n"
            })
    void exportsGiveTheSamplesOfACleanFile(String text) throws IOException {
        assertEquals(List.of("2026-03-14T15:30:00Z 1200.5", "2026-03-14T15:35:00Z 2.0"), samples(read(text)));
    }

    @Test
    void repeatedTimesStayAndEmptyCellsAreNamed() throws IOException {
        SeriesFile file = read("t,v\n1773502200,1\n1773502200,2\n1773502260,\n");

        assertEquals(List.of("2026-03-14T15:30:00Z 1.0", "2026-03-14T15:30:00Z 2.0"), samples(file));
        assertEquals(
                List.of(
                        "many rows of a series have the same time; if a column tells them apart, save each series in a file of its own",
                        "v has no value in 1 row, the first in line 4; they are left out"),
                file.notes());
    }

    @Test
    void aZoneAppliesToTimesWithoutOneAlsoInTheHourThatComesTwice() throws IOException {
        SeriesFile file = read(
                "t,v\n2026-10-25 02:30,1\n2026-10-25 02:00,2\n2026-10-25 02:00Z,3\n",
                in("Europe/Berlin", Optional.empty(), Optional.empty()));

        assertEquals(
                List.of("2026-10-25T00:30:00Z 1.0", "2026-10-25T01:00:00Z 2.0", "2026-10-25T02:00:00Z 3.0"),
                samples(file));
    }

    @Test
    void anOpenOrderOfDayAndMonthIsSaidAndCanBeSet() throws IOException {
        String text = "t,v\n01/02/2026 23:00,1\n02/02/2026 00:00,2\n";

        assertEquals("2026-02-01T23:00:00Z 1.0", samples(read(text)).getFirst());
        assertTrue(read(text).notes().getFirst().contains("with the day first; --date-order"));
        assertEquals(
                "2026-01-02T23:00:00Z 1.0",
                samples(read(text, in("Z", Optional.of(false), Optional.empty())))
                        .getFirst());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Time,a,b\n1773502200,1,2\n1773502260,3,4\n",
                "Series;Time;Value\na;1773502200;1\na;1773502260;3\nb;1773502200;2\nb;1773502260;4\n"
            })
    void severalSeriesOfAFileStayApart(String text) throws IOException {
        assertEquals(
                List.of("a", "b"),
                read(text).series().stream().map(Series::name).toList());
        assertEquals(
                List.of("2026-03-14T15:30:00Z 2.0", "2026-03-14T15:31:00Z 4.0"),
                samples(read(text, in("Z", Optional.empty(), Optional.of("b")))));
        assertThrows(ReplayException.class, () -> read(text, in("Z", Optional.empty(), Optional.of("c"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            t,v/2026-03-14 15:30,1/yesterday,2          | line 3 of | 'yesterday' in column 1 is no time
            t,v/2026-02-30 15:30,1                      | line 2 of | is no day of the calendar
            t,v/2026-03-14 15:30,1/,2                   | line 3 of | is no time
            t,v/2026-03-14 15:30 CST,1                  | line 2 of | is no time
            t,v/2026-03-14 15:30,1/2026-03-14 15:31,x   | line 3 of | 'x' in column 2 is no number
            t,v/2026-03-14 15:30,1/2026-03-14 15:31,1,5 | line 3 of | more than 2 columns
            t,v/2026-03-14 15:30,"1,234"                | line 2 of | --decimal
            t,v/2026-03-14 15:30,1e999                  | line 2 of | too large
            t,v/1773502200,1 kg/1773502260,2 lb         | line 2 of | another unit
            t,v/1773502200000,1/1773502260,2            | line 3 of | the same unit
            t,v                                         | m.csv     | no rows
            t,v/1773502200,                             | m.csv     | no numbers
            """)
    void whatCannotBeReadIsNamed(String lines, String place, String cause) {
        String message = assertThrows(ReplayException.class, () -> read(lines.replace('/', '\n')))
                .getMessage();

        assertTrue(message.startsWith("HYP-ALERT-001") && message.contains(place) && message.contains(cause), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
 t,host,metric,value↵T1,a,cpu,5↵T1,a,mem,900↵T1,b,cpu,7↵T1,b,mem,800 | a cpu [5.0]; a mem [900.0]; b cpu [7.0]; b mem [800.0]
 t,a,b↵T1,900 req/s,1.5K req/s↵T2,1.25K req/s,2K req/s | a [900.0, 1250.0]; b [1500.0, 2000.0]
 t,a,b↵T1,$900M,900 B↵T2,$1.5B,1.5 MB | a [9.0E8, 1.5E9]; b [900.0, 1500000.0]
 t,a,b↵T1,900 W,1 KiB↵T2,1.5 kW,1 MiB | a [900.0, 1500.0]; b [1024.0, 1048576.0]
 {"status":"success","data":{"resultType":"matrix","result":[{"metric":{"__name__":"up","job":"a"},"values":[[1773502200.781,"1"],[1773502260,"0.125"]]},{"metric":{},"values":[[1773502200,"7"]]}]}} | up{job="a"} [1.0, 0.125]; {} [7.0]
 {"Label": "CPU", "Datapoints": [{"Timestamp": "T2", "Average": 2.5, "Unit": "Percent"}, {"Timestamp": "T1", "Average": 1}]} | Average [1.0, 2.5]
 {"MetricDataResults": [{"Id": "m", "Label": "5xx", "Timestamps": ["T1"], "Values": [3]}, {"Id": "n", "Label": "4xx", "Timestamps": ["T2"], "Values": [4]}]} | 5xx [3.0]; 4xx [4.0]
 """)
    void exportsGiveAllTheirSeries(String text, String expected) throws IOException {
        SeriesFile file = read(text.replace('↵', '\n').replaceAll("T(\\d)", "2026-03-14T10:0$1:00Z"));
        assertEquals(
                expected,
                file.series().stream()
                        .map(each -> each.name() + " "
                                + each.samples().stream()
                                        .map(Series.Sample::value)
                                        .toList())
                        .collect(Collectors.joining("; ")));
        assertEquals(List.of(), file.notes());
    }

    @Test
    void hostsThatReportInTurnAreNamedAndCanBeToldApart() throws IOException {
        String text = "time,host,value\n"
                + IntStream.range(0, 600)
                        .mapToObj(row -> (1773502200 + row) + (row % 2 == 0 ? ",a," : ",b,") + row + "\n")
                        .collect(Collectors.joining());

        assertEquals(
                List.of(
                        "host is ignored, so the rows of its 2 values are mixed; --series host gives each a series of its own"),
                read(text).notes());
        SeriesFile split = read(text, in("Z", Optional.empty(), Optional.of("host")));
        assertEquals(
                List.of("a", "b"), split.series().stream().map(Series::name).toList());
        assertEquals(List.of(), split.notes());
        assertEquals(599, split.series().getLast().samples().getLast().value());
        assertEquals(
                split.series().subList(1, 2),
                read(text, in("Z", Optional.empty(), Optional.of("b"))).series());
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1,10.0.0.2", "1a,1b"})
    void theNamesOfHostsMayBeginWithDigits(String one, String other) throws IOException {
        String text = "time,host,value\n1,A,5\n2,B,900\n3,A,6\n4,B,901\n"
                .replace("A", one)
                .replace("B", other);

        assertEquals(
                List.of(one, other),
                read(text, in("Z", Optional.empty(), Optional.of("host"))).series().stream()
                        .map(Series::name)
                        .toList());
    }
}
