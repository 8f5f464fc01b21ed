package dev.hypha.bench.workloads;

import dev.hypha.bench.support.Size;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/// The files that the workloads read. They are the same in every run.
final class Inputs {
    /// The system property with their folder.
    static final String FOLDER = "hypha.bench.inputs";

    static final String PHOTO = "photo.jpg";
    static final String INVOICE = "invoice.pdf";
    static final String ORDERS = "orders.xlsx";
    static final String PAGE = "page.html";
    static final String EMPTY = "empty";

    private Inputs() {}

    static Path file(String name) {
        return Path.of(System.getProperty(FOLDER), name);
    }

    static void write(Path folder) throws IOException {
        Random random = new Random(1);
        writePhoto(folder.resolve(PHOTO), random);
        writeInvoice(folder.resolve(INVOICE), random);
        writeOrders(folder.resolve(ORDERS), random);
        Files.write(
                folder.resolve(PAGE),
                IntStream.range(0, 300)
                        .mapToObj(n ->
                                "<p>" + words(random, 30) + " <a href='/" + random.nextInt(1_000) + "'>" + n + "</a>")
                        .toList());
        Files.createFile(folder.resolve(EMPTY));
    }

    static String words(Random random, int count) {
        return random.ints(count, 0, 50_000)
                .mapToObj(n -> Integer.toString(n, Character.MAX_RADIX))
                .collect(Collectors.joining(" "));
    }

    private static void writePhoto(Path file, Random random) throws IOException {
        BufferedImage photo =
                new BufferedImage(Size.of(4_000, 1_600), Size.of(3_000, 1_200), BufferedImage.TYPE_3BYTE_BGR);
        Graphics2D pen = photo.createGraphics();
        for (int n = 0; n < photo.getWidth(); n++) {
            pen.setColor(new Color(random.nextInt()));
            pen.fillOval(random.nextInt(photo.getWidth()), random.nextInt(photo.getHeight()), 150, 150);
        }
        ImageIO.write(photo, "jpg", file.toFile());
    }

    private static void writeInvoice(Path file, Random random) throws IOException {
        try (PDDocument invoice = new PDDocument();
                InputStream font = PDFont.class.getResourceAsStream(
                        "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf")) {
            invoice.addPage(new PDPage());
            try (PDPageContentStream page = new PDPageContentStream(invoice, invoice.getPage(0))) {
                page.beginText();
                page.setFont(PDType0Font.load(invoice, font), 9);
                page.newLineAtOffset(40, 750);
                for (int line = 0; line < Size.of(60, 5); line++) {
                    page.showText(("Article " + random.nextLong() + " ").repeat(3));
                    page.newLineAtOffset(0, -12);
                }
                page.endText();
            }
            invoice.save(file.toFile());
        }
    }

    private static void writeOrders(Path file, Random random) throws IOException {
        try (XSSFWorkbook book = new XSSFWorkbook();
                OutputStream out = Files.newOutputStream(file)) {
            Sheet sheet = book.createSheet();
            for (int n = 0; n < Size.of(3_000, 20); n++) {
                Row row = sheet.createRow(n);
                for (int column = 0; column < 10; column++) {
                    row.createCell(column).setCellValue(random.nextInt(10_000));
                }
            }
            book.write(out);
        }
    }
}
