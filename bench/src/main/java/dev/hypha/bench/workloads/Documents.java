package dev.hypha.bench.workloads;

import dev.hypha.annotations.DistributedFunction;
import dev.hypha.bench.support.Size;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.FSDirectory;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.jsoup.Jsoup;

/// Functions that use PDFBox, POI, jsoup and Lucene.
final class Documents {
    private Documents() {}

    @DistributedFunction
    static long renderPdf(int input) throws Exception {
        return Concurrency.count("pdf", () -> {
            try (PDDocument file = Loader.loadPDF(Inputs.file(Inputs.INVOICE).toFile())) {
                return Images.shrink(new PDFRenderer(file).renderImageWithDPI(0, Size.of(300, 50)));
            }
        });
    }

    /// POI holds a whole workbook in the heap, at many times the size of its file.
    @DistributedFunction
    static long sumSpreadsheet(int input) throws Exception {
        return Concurrency.count("spreadsheet", () -> {
            try (XSSFWorkbook book =
                    new XSSFWorkbook(new ByteArrayInputStream(SlowServer.download(Inputs.ORDERS, 50)))) {
                long sum = 0;
                for (Row row : book.getSheetAt(0)) {
                    sum += Math.round(row.getCell(input % row.getLastCellNum()).getNumericCellValue());
                }
                return sum;
            }
        });
    }

    /// Mostly waits, in jsoup's own HTTP client, so it needs far more calls than processors.
    @DistributedFunction
    static long countLinks(int input) throws Exception {
        return Concurrency.count(
                "crawl", () -> (long)
                        Jsoup.connect(SlowServer.address(Inputs.PAGE, 200).toString())
                                .ignoreContentType(true)
                                .get()
                                .select("a[href$=" + input % 10 + "]")
                                .size());
    }

    /// All calls share one writer, which has locks, a buffer for each concurrent call, and threads that merge.
    @DistributedFunction
    static long index(int input) throws Exception {
        return Concurrency.count("index", () -> {
            Random random = new Random(input);
            long characters = 0;
            for (int i = 0; i < Size.of(100, 5); i++) {
                String text = Inputs.words(random, 300);
                Index.WRITER.addDocument(List.of(new TextField("text", text, Field.Store.YES)));
                characters += text.length();
            }
            return characters;
        });
    }

    private static final class Index {
        static final IndexWriter WRITER = open();

        private Index() {}

        private static IndexWriter open() {
            try {
                Path folder = Inputs.file("index-" + ProcessHandle.current().pid());
                return new IndexWriter(FSDirectory.open(folder), new IndexWriterConfig());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
