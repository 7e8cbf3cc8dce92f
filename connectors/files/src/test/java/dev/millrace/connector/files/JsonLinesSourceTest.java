package dev.millrace.connector.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.contract.LoggedWarnings;
import dev.millrace.connector.storage.Compression;
import dev.millrace.rows.connect.ConnectTypes;
import dev.millrace.rows.type.ValueType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonLinesSourceTest {

    private static final String A = "{'id':1,'user':{'name':'Zoë } 😀'},'tags':[{'n':1}]}";
    private static final String B = "{'id':2,'user':{'name':'a\\\\'},'tags':[]}";
    private static final String INDENTED =
            "{\n  'id': 1,\n  'user': {\n    'name': 'Zoë } 😀'\n  },\n  'tags': [\n{'n': 1}\n  ]\n}";

    @TempDir
    Path folder;

    private final Worker worker = new Worker(Map.of("malformed.rows", "dead-letter", "malformed.rows.topic", "bad"));

    private Path file() {
        return folder.resolve("a.jsonl");
    }

    private void append(String text) throws IOException {
        Files.writeString(file(), text.replace('\'', '"'), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private List<SourceRecord> records(Object... settings) throws Exception {
        return worker.read(new JsonLinesSourceConnector(), file(), settings);
    }

    /** Reads the file, and requires the same rest after a restart at each record. */
    private List<String> read(Object... settings) throws Exception {
        List<SourceRecord> all = records(settings);
        for (int i = 0; i < all.size(); i++) {
            worker.commit(all.get(i));
            assertThat(records(settings)).as("after record %d", i).isEqualTo(all.subList(i + 1, all.size()));
        }
        return Worker.texts(all);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                A + "\n" + B,
                "\uFEFF" + A + "\r\n\r\n \t\r\n" + B + "\r\n",
                A + "\r" + B + "\r",
                A + B,
                A + "\n\uFEFF" + B + "\n\u001A",
                INDENTED + "\n" + B,
                "[" + A + "," + B + "]",
                "[\n" + INDENTED + ",\n" + B + "\n]\n"
            })
    void reads_files_as_people_save_them(String text) throws Exception {
        append(text);
        assertThat(read()).containsExactly(A, B);
    }

    @ParameterizedTest
    @CsvSource({"UTF-16,NONE", "UTF-16LE,NONE", "x-UTF-16LE-BOM,GZIP", "UTF-8,GZIP", "UTF-8,ZSTD"})
    void detects_charset_and_compression(String charset, Compression compression) throws Exception {
        try (OutputStream out = compression.compress(Files.newOutputStream(file()))) {
            out.write((A + "\r\n" + B).replace('\'', '"').getBytes(charset));
        }
        assertThat(read()).containsExactly(A, B);
    }

    @ParameterizedTest
    @CsvSource({"GZIP", "ZSTD"})
    void refuses_a_compressed_file_without_its_end(Compression compression) throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (OutputStream out = compression.compress(bytes)) {
            out.write("{\"id\":1}\n".repeat(20_000).getBytes(UTF_8));
        }
        Files.write(file(), Arrays.copyOf(bytes.toByteArray(), bytes.size() - 6));
        assertThatThrownBy(this::records).hasMessageContaining("damaged or incomplete");
    }

    @Test
    void loses_only_the_line_that_is_cut_off_at_any_place() throws Exception {
        String whole = "{'id':'x\\'','other':[{'a':1},{'b':[true]}],'c':{}}";
        for (int length = 1; length < whole.length(); length++) {
            Files.deleteIfExists(file());
            append("{'id':1}\n" + whole.substring(0, length) + "\n{'id':2}\n{'id':3}");
            assertThat(Worker.texts(records()))
                    .as("cut at %d", length)
                    .containsExactly("{'id':1}", "2 lacks a closing quote or bracket", "{'id':2}", "{'id':3}");
        }
    }

    @Test
    void names_the_line_and_the_cause_of_each_bad_record() throws Exception {
        append("[INFO] started\n{'id':'x',}\n{'id':1}}\n{'id':1,'id':2}\n{\n  'id': 'a,\n  'b': {}\n}\n{'a':"
                + "[".repeat(300) + "]".repeat(300) + "}\n{'a':'" + "x".repeat(400_000) + "'}\n{'id':null}\n{'id':7}");
        assertThat(read("row.max.bytes", 1000, "key.fields", "id"))
                .containsExactly(
                        "1 is no JSON object",
                        "2 is no valid JSON",
                        "3 has text after the end of its object",
                        "4 field id stands twice in its object",
                        "5 lacks a closing quote or bracket",
                        "9 is nested more than 200 levels deep",
                        "10 is longer than row.max.bytes=1000 (json.records.field takes the records out of an envelope)",
                        "11 field 'id' of the key is empty",
                        "{'id':7}");
    }

    @Test
    void fails_with_file_and_line() throws Exception {
        append("{'id':1}\r\n\r\n{'id':}\r\n");
        assertThatThrownBy(() -> records("malformed.rows", "fail"))
                .hasMessageStartingWith(file() + ":3: malformed row at byte 12: is no valid JSON");
    }

    @Test
    void loses_one_element_of_an_array_and_notices_a_missing_end() throws Exception {
        append("[{'id':1},'a,b',{'id':'" + "x".repeat(99) + "'},{'id':2}");
        assertThat(read("row.max.bytes", 50))
                .containsExactly(
                        "{'id':1}",
                        "1 is no JSON object",
                        "1 is longer than row.max.bytes=50",
                        "{'id':2}",
                        "1 the file ends within its array");
    }

    @ParameterizedTest
    @CsvSource({
        "1,1212092628029698049,INT64",
        "1,123456789012345678901234567890,DECIMAL",
        "12.50,0.30,DECIMAL",
        "7,0.1234567890123456789012345,DECIMAL",
        "0.5,0.30000000000000004,FLOAT64",
        "9007199254740993,0.30000000000000004,DECIMAL",
        "1,true,JSON"
    })
    void chooses_a_type_that_keeps_all_digits(String first, String second, ValueType type) throws Exception {
        append("{'n':" + first + "}\n{'n':" + second + "}");
        assertThat(records())
                .extracting(record ->
                        ConnectTypes.valueType(record.valueSchema().field("n").schema()))
                .containsOnly(type);
        assertThat(read()).containsExactly("{'n':" + first + "}", "{'n':" + second + "}");
    }

    @Test
    void extends_the_schema_of_an_earlier_task_but_changes_no_kind() throws Exception {
        append("{'id':1,'user':{'a':1},'later':null}\n");
        read();
        append("{'id':'x','lost':1}\n{'lang':'en','id':2.5,'user':{'b':[1]},'later':true}\n");
        assertThat(Worker.texts(records()))
                .containsExactly(
                        "2 field id is no int64, the type of the first rows (field.id.type=json would hold it)",
                        "{'id':2.5,'user':{'a':null,'b':[1]},'later':true,'lang':'en'}");
    }

    @Test
    void goes_on_with_the_types_in_an_offset_of_a_release() throws Exception {
        String types = "{'a':'scalars','b':['decimal'],'c':{'n':'decimal(2)','f':'float64'},'d':'document','e':'null'}"
                .replace('\'', '"');
        append("{}\n{'a':1,'b':[2],'c':{'n':3,'f':4},'d':{'x':5}}\n");
        SourceRecord first = records().get(0);
        worker.commit(first);
        worker.offset(first.sourcePartition()).put("types", types);

        List<SourceRecord> rest = records("json.struct.fields", "c", "json.mixed.values", "string");

        assertThat(Worker.texts(rest)).containsExactly("{'a':'1','b':[2],'c':{'n':3.00,'f':4.0},'d':{'x':5},'e':null}");
        assertThat(rest.get(0).sourceOffset().get("types")).isEqualTo(types);
    }

    @Test
    void makes_numbers_text_for_a_later_code_that_would_end_the_task() throws Exception {
        Object[] settings = {"malformed.rows", "fail", "json.mixed.values", "string"};
        append("{'zip':10115}\n");
        read(settings);
        append("{'zip':'01067'}\n{'zip':20095}\n");
        assertThat(read(settings)).containsExactly("{'zip':'01067'}", "{'zip':'20095'}");
    }

    @Test
    void keeps_an_object_with_data_as_names_as_json_and_stores_many_types() throws Exception {
        String fields =
                IntStream.range(0, 300).mapToObj(i -> "'f" + i + "':" + i).collect(Collectors.joining(","));
        String line = "{" + fields + ",'map':{" + fields + "}}";
        append(line + "\n" + line);
        assertThat(ConnectTypes.valueType(
                        records().get(0).valueSchema().field("map").schema()))
                .isEqualTo(ValueType.JSON);
        assertThat(read()).containsExactly(line, line);
    }

    @Test
    void waits_for_the_rest_of_a_followed_line() throws Exception {
        append("{'id':1}\n{'id':");
        SourceTask task = worker.start(new JsonLinesSourceConnector(), file(), "follow", true);
        assertThat(Worker.texts(Worker.drain(task))).containsExactly("{'id':1}");
        append("2}\n");
        assertThat(Worker.texts(Worker.drain(task))).containsExactly("{'id':2}");
        task.stop();
    }

    @Test
    void takes_records_out_of_envelopes() throws Exception {
        append("{'meta':{},'data':[{'id':1}, {'id':2},3]}\n{'data':[]}\n{'data':{'id':4}}\n{'id':5}");
        assertThat(read("json.records.field", "data"))
                .containsExactly("{'id':1}", "{'id':2}", "1 is no JSON object", "{'id':4}", "{'id':5}");
    }

    @Test
    void converts_declared_fields_exactly() throws Exception {
        append("{'a':{'at':'2026-03-01 10:00:00+01'},'zip':10.50}\n{'a':{'at':'2026-03-01 10:00:00.0001'}}");
        assertThat(read("field.a.at.type", "timestamp", "field.zip.type", "string"))
                .containsExactly(
                        "{'a':{'at':'2026-03-01T09:00:00Z'},'zip':'10.50'}",
                        "2 field a.at has more than 3 digits after the second");
    }

    @Test
    void leaves_out_all_below_an_excluded_folder() throws Exception {
        for (String name : List.of("a/drafts/0", "a/b")) {
            Files.writeString(
                    Files.createDirectories(folder.resolve(name)).resolve("a.json"), "{\"in\":\"" + name + "\"}");
        }
        assertThat(Worker.texts(worker.read(
                        new JsonLinesSourceConnector(),
                        folder,
                        "input.path.walk.recursively",
                        true,
                        "input.path.walk.exclude",
                        "drafts")))
                .containsExactly("{'in':'a/b'}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[null,{'id':1}]", "[\n  7,\n  {'id':1}\n]"})
    void loses_only_a_bad_first_element_of_an_array(String text) throws Exception {
        append(text);

        assertThat(read())
                .satisfiesExactly(
                        bad -> assertThat(bad).endsWith("is no JSON object"),
                        good -> assertThat(good).isEqualTo("{'id':1}"));
    }

    @ParameterizedTest
    @CsvSource({"follow,false", "fields,text", "field.text.type,string", "field.text.type,json"})
    void loses_only_the_line_whose_text_is_cut_within_a_character(String setting, String value) throws Exception {
        append("{'text':'cut \\ud83d'}\n{'text':'\\ud83d\\ude00'}\n{'\\ud83d':1}");

        assertThat(read(setting, value))
                .containsExactly(
                        "1 field text has half of a surrogate pair, which is no Unicode character",
                        "{'text':'😀'}",
                        "3 is no valid JSON");
    }

    @Test
    void keeps_the_objects_that_need_no_struct_as_they_are_written() throws Exception {
        String[] lines = {
            "{'a':{},'b':[{'x':1e5},{'y':null}],'c':{'n':1}}", "{'a':{'z':null,'k':[1,[2]]},'b':[],'c':{'n':2}}"
        };
        append(String.join("\n", lines) + "\n{'a':{'z':1,'z':2}}");
        assertThat(read("json.struct.fields", "c"))
                .containsExactly(lines[0], lines[1], "3 field a has a name twice in an object");
    }

    @Test
    void gives_a_stored_document_its_fields_once_they_are_needed() throws Exception {
        append("{'a':{'n':1}}\n{'a':{'n':2}}\n{'a':{}}\n");
        worker.commit(records("json.struct.fields", "").get(0));
        try (var warnings = new LoggedWarnings(JsonLinesSourceConnector.class)) {
            assertThat(records("json.struct.fields", "a"))
                    .extracting(
                            record -> ((Struct) record.value()).getStruct("a").get("n"))
                    .containsExactly(2L, null);
            assertThat(warnings.lines()).singleElement().asString().contains("field.a.type=json");
        }
    }

    @Test
    void keeps_the_structs_of_a_topic_that_began_with_them() throws Exception {
        append("{'a':{'n':1}}\n{'a':{'n':2}}\n");
        List<SourceRecord> typed = records();
        worker.commit(typed.get(0));
        assertThat(records("json.struct.fields", "")).containsExactly(typed.get(1));
    }

    @Test
    void reads_numbers_among_text_as_text_on_request() throws Exception {
        append("{'title':1776,'tags':['a',1]}\n{'title':'Up','tags':[]}\n{'title':2.50,'tags':[]}");
        assertThat(read("json.mixed.values", "string"))
                .containsExactly(
                        "{'title':'1776','tags':['a',1]}", "{'title':'Up','tags':[]}", "{'title':'2.50','tags':[]}");
    }

    @Test
    void reads_an_envelope_that_is_larger_than_a_record_may_be() throws Exception {
        String large =
                "{'meta':{'data':[0]},\n'data':[{'id':1},\n{'id':2},{'id':3},{'id':4},{'id':5}],'end':{'text':'\\'}]'}}\n";
        append(large + "{'data':[{'id':6},{'id':7}]}\n" + large.substring(0, large.indexOf("'text'")));
        assertThat(records("json.records.field", "data", "row.max.bytes", 50)).hasSize(13);
        assertThat(read("json.records.field", "data", "row.max.bytes", 50))
                .startsWith(
                        "{'id':1}", "{'id':2}", "{'id':3}", "{'id':4}", "{'id':5}", "{'id':6}", "{'id':7}", "{'id':1}")
                .endsWith("{'id':5}", "7 the file ends within its array");
    }
}
