package dev.hypha.bench.peers;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.annotations.OwnProcess;
import dev.hypha.bench.processes.FiveRuns;
import dev.hypha.bench.support.Figures;
import dev.hypha.local.LocalRuntime;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.tika.fork.ForkParser;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.mime.MediaType;
import org.apache.tika.parser.ParseContext;
import org.apache.tika.parser.Parser;
import org.apache.tika.sax.ToTextContentHandler;
import org.xml.sax.ContentHandler;
import org.xml.sax.SAXException;

/// Extracts the text of PDFs in child JVMs, with `@OwnProcess` and with Tika's `ForkParser`. Both run the same code of
/// PDFBox, in a child for each processor, with the same heap and collector.
public final class PdfSpeed {
    private static final int FILES = 300;
    private static final int CHILDREN = Runtime.getRuntime().availableProcessors();

    @OwnProcess
    static final class Extractor implements Parser {
        private static final long serialVersionUID = 1;

        @DistributedFunction
        static String text(byte[] pdf) throws IOException {
            try (PDDocument file = Loader.loadPDF(pdf)) {
                return new PDFTextStripper().getText(file);
            }
        }

        @Override
        public Set<MediaType> getSupportedTypes(ParseContext context) {
            return Set.of(MediaType.application("pdf"));
        }

        @Override
        public void parse(InputStream in, ContentHandler out, Metadata metadata, ParseContext context)
                throws IOException, SAXException {
            char[] text = text(in.readAllBytes()).toCharArray();
            out.characters(text, 0, text.length);
        }
    }

    private PdfSpeed() {}

    /// Measures and prints.
    ///
    /// @param args none
    public static void main(String[] args) throws Exception {
        byte[] pdf = invoice();
        String text = Extractor.text(pdf);
        try (LocalRuntime runtime = LocalRuntime.builder().start();
                ForkParser tika = new ForkParser(PdfSpeed.class.getClassLoader(), new Extractor())) {
            tika.setPoolSize(CHILDREN);
            tika.setJavaCommand(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx268m",
                    "-XX:+UseSerialGC"));
            FiveRuns.header();
            FiveRuns.compare(
                    FILES + " PDFs of 3 pages; ForkParser, in s",
                    () -> batch(
                            text,
                            () -> runtime.spawn(PdfSpeed_ExtractorCalls.text(pdf))
                                    .join()),
                    () -> batch(text, () -> {
                        ToTextContentHandler out = new ToTextContentHandler();
                        tika.parse(new ByteArrayInputStream(pdf), out, new Metadata(), new ParseContext());
                        return out.toString();
                    }));
        }
    }

    private static double batch(String expected, Callable<String> extract) throws Exception {
        try (ExecutorService callers = Executors.newFixedThreadPool(2 * CHILDREN)) {
            return Figures.seconds(() -> {
                for (Future<String> each : callers.invokeAll(Collections.nCopies(FILES, extract))) {
                    Figures.check("the text", expected, each.get());
                }
            });
        }
    }

    private static byte[] invoice() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        try (PDDocument file = new PDDocument()) {
            PDFont font = PDType0Font.load(
                    file,
                    PDFont.class.getResourceAsStream("/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf"));
            for (int number = 0; number < 3; number++) {
                file.addPage(new PDPage());
                try (PDPageContentStream page = new PDPageContentStream(file, file.getPage(number))) {
                    page.beginText();
                    page.setFont(font, 9);
                    page.newLineAtOffset(40, 750);
                    for (int line = 0; line < 60; line++) {
                        page.showText(("Article " + random.nextLong() + " ").repeat(3));
                        page.newLineAtOffset(0, -12);
                    }
                    page.endText();
                }
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            file.save(bytes);
            return bytes.toByteArray();
        }
    }
}
