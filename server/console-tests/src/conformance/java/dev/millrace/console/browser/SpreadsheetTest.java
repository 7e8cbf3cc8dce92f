package dev.millrace.console.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Reads a download as spreadsheets do, which choose the separator by their language. */
class SpreadsheetTest extends BrowserCase {

    private static final List<String> BEFORE = List.of(
            "", " ", "\t", "\r", "\n", "\"", "a,", "a\",", "a\",\"", "a;", "a; ", "a;\"", "a\";\"", "a\t", "a\r\n",
            "a\n\"");

    @Test
    void no_key_value_field_or_header_becomes_a_formula() throws Exception {
        server.createTopic("spreadsheet", 1);
        var json = new ObjectMapper();
        List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
        for (String before : BEFORE) {
            for (String formula : List.of("=A1", "+A1", "-A1", "@A1")) {
                String text = before + formula;
                byte[] bytes = text.getBytes(UTF_8);
                var plain = new ProducerRecord<>("spreadsheet", bytes, bytes);
                plain.headers().add(text, bytes);
                records.add(plain);
                records.add(new ProducerRecord<>(
                        "spreadsheet", json.writeValueAsBytes(Map.of(text, text, "list", List.of(text)))));
            }
        }
        server.send(records);
        browser.open("#/topics/spreadsheet");

        browser.click("Download");
        browser.click("CSV");
        browser.click("Save");

        String csv = browser.downloaded("spreadsheet.csv").substring(1);
        assertThat(rows(csv, ',')).hasSize(1 + records.size());
        for (char separator : List.of(',', ';', '\t')) {
            assertThat(rows(csv, separator).stream().flatMap(CSVRecord::stream).filter(cell -> cell.contains("A1")))
                    .as("the cells between '%s'", separator)
                    .isNotEmpty()
                    .noneMatch(cell -> cell.matches("(?s)\\s*[=+@-].*"));
        }
    }

    private static List<CSVRecord> rows(String csv, char separator) throws Exception {
        CSVFormat lenient = CSVFormat.EXCEL
                .builder()
                .setDelimiter(separator)
                .setTrailingData(true)
                .setLenientEof(true)
                .get();
        try (CSVParser parser = CSVParser.parse(csv, lenient)) {
            return parser.getRecords();
        }
    }
}
