package dev.millrace.connector.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.TypeNames;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares each direction with DuckDB on its own, so that two mistakes can't cancel out. */
@Tag("long")
class DuckDbTest {

    /** Our type, DuckDB's, and a value that both read. */
    private static final String TYPES = """
            boolean|BOOLEAN|true
            int8|TINYINT|-128
            int16|SMALLINT|32767
            int32|INTEGER|-2147483648
            int64|BIGINT|9223372036854775807
            float32|FLOAT|1.1
            float64|DOUBLE|0.30000000000000004
            float64|DOUBLE|NaN
            decimal(2)|DECIMAL(38,2)|-999999999999999999999999999999999999.99
            decimal|DECIMAL(38,18)|0.123456789012345678
            string|VARCHAR|Zoë 😀
            json|JSON|{"a":[1.10]}
            bytes|BLOB|\\xFF
            date|DATE|0001-01-01
            time|TIME|23:59:59.999
            time(6)|TIME|23:59:59.999999
            time(9)|TIME_NS|23:59:59.999999999
            timestamp|TIMESTAMP WITH TIME ZONE|1969-12-31T23:59:59.999Z
            timestamp(6)|TIMESTAMP WITH TIME ZONE|9999-12-31T23:59:59.999999Z
            timestamp(6)|TIMESTAMP WITH TIME ZONE|infinity
            local_timestamp(6)|TIMESTAMP|1582-10-10T02:30:00.000001
            local_timestamp(6)|TIMESTAMP|-infinity
            local_timestamp(9)|TIMESTAMP_NS|2026-03-29T02:30:00.123456789
            [[int32]]|INTEGER[][]|[[1,null],[],null]
            """;

    private static final List<String> PLACES = Arrays.asList(
            "Côte d'Ivoire",
            "日本",
            "",
            null,
            "%",
            "%41",
            "a/b",
            "a=b",
            "a + b",
            "..",
            "😀",
            "日".repeat(80),
            "x".repeat(249));

    private static Connection duck;

    @TempDir
    Path folder;

    private final Worker worker = new Worker();

    @BeforeAll
    static void open() throws SQLException {
        duck = DriverManager.getConnection("jdbc:duckdb:");
        sql("SET autoinstall_known_extensions = false");
    }

    @AfterAll
    static void close() throws SQLException {
        duck.close();
    }

    private static String sql(String query, Object... parts) throws SQLException {
        try (Statement statement = duck.createStatement()) {
            ResultSet result = statement.execute(query.formatted(parts)) ? statement.getResultSet() : null;
            return result != null && result.next() ? result.getString(1) : null;
        }
    }

    private List<SourceRecord> readDucks(String query, String options) throws Exception {
        sql("COPY (%s) TO '%s/duck.parquet' (FORMAT parquet %s)", query, folder, options);
        return worker.read(
                new ParquetSourceConnector(), folder.resolve("duck.parquet"), "input.path.walk.recursively", true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = TYPES)
    void duckdb_reads_our_files(String ours, String theirs, String text) throws Exception {
        Schema schema = SchemaBuilder.struct()
                .field("v", TypeNames.builder(ours).optional().build())
                .build();
        worker.write(
                new ParquetSinkConnector(),
                folder,
                List.of(ConnectValues.toConnect(schema, Map.of("v", text)), new Struct(schema)));
        assertThat(sql("SELECT typeof(v) FROM '%s/*.parquet'", folder)).isEqualTo(theirs);
        assertThat(sql("SELECT list(v)::VARCHAR FROM '%s/*.parquet'", folder))
                .isEqualTo(sql("SELECT ['%s'::%s, NULL]::VARCHAR", text, theirs));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = TYPES)
    void we_read_the_files_of_duckdb(String ours, String theirs, String text) throws Exception {
        Schema schema = TypeNames.builder(ours).build();
        List<Object> values = new ArrayList<>();
        for (SourceRecord record : readDucks("SELECT unnest(['%s'::%s, NULL]) AS v".formatted(text, theirs), "")) {
            values.add(((Map<?, ?>) ConnectValues.toJava(null, record.value())).get("v"));
        }
        assertThat(values).containsExactly(ConnectValues.toJava(schema, ConnectValues.toConnect(schema, text)), null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            255::UTINYINT|255
            4294967295::UINTEGER|4294967295
            18446744073709551615::UBIGINT|18446744073709551615
            -1.5::DECIMAL(4,2)|-1.50
            -1.5::DECIMAL(18,3)|-1.500
            'infinity'::DATE|'infinity'
            'b'::ENUM('a','b')|'b'
            '80000000-0000-0000-0000-0000000000ff'::UUID|'80000000-0000-0000-0000-0000000000ff'
            {'a': [{'b': MAP {1: ['x'], 2: NULL}}, NULL, {'b': MAP {}}]}|{'a':[{'b':{'1':['x'],'2':null}},null,{'b':{}}]}
            """)
    void further_types_go_there_and_back(String literal, String json) throws Exception {
        List<SourceRecord> read = readDucks("SELECT " + literal + " AS v", "");
        assertThat(Worker.texts(read)).containsExactly("{'v':" + json + "}");
        worker.write(new ParquetSinkConnector(), folder, List.of(read.get(0).value()));
        assertThat(sql("SELECT v::VARCHAR FROM '%s/rows*.parquet'", folder))
                .isEqualTo(sql("SELECT (%s)::VARCHAR", literal));
    }

    @ParameterizedTest
    @CsvSource({"uncompressed,V1,none", "snappy,V2,snappy", "gzip,V1,gzip", "zstd,V2,zstd", "lz4_raw,V1,snappy"})
    void each_codec_and_encoding_goes_there_and_back(String theirs, String version, String ours) throws Exception {
        String rows =
                "SELECT i, i / 7 AS f, md5(i::VARCHAR) AS s, 'c' || i % 3 AS c, range(i % 4) AS l FROM range(10000) t(i)";
        List<SourceRecord> read =
                readDucks(rows, ", ROW_GROUP_SIZE 4096, COMPRESSION " + theirs + ", PARQUET_VERSION " + version);
        worker.write(
                new ParquetSinkConnector(),
                folder,
                read.stream().map(SourceRecord::value).toList(),
                "parquet.codec",
                ours,
                "parquet.block.size",
                100_000);
        assertThat(read).hasSize(10_000);
        assertThat(sql("SELECT count(*) FROM (%s INTERSECT FROM '%s/rows*.parquet')", rows, folder))
                .isEqualTo("10000");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void duckdb_and_we_read_the_values_of_our_folders(boolean areInFiles) throws Exception {
        List<String> places = new ArrayList<>(PLACES);
        places.addAll(List.of("NULL", "null", "__HIVE_DEFAULT_PARTITION__"));
        List<Map<String, Object>> rows = new ArrayList<>();
        for (String place : places) {
            rows.add(new HashMap<>(Map.of("id", rows.size())));
            rows.get(rows.size() - 1).put("place", place);
        }
        worker.write(
                new ParquetSinkConnector(),
                folder,
                rows,
                "partition.field.name",
                "place",
                "partition.fields.in.files",
                areInFiles);

        for (int id = 0; id < places.size(); id++) {
            assertThat(sql("SELECT place FROM '%s/**/*.parquet' WHERE id = %d", folder, id))
                    .isEqualTo(places.get(id));
        }
        assertThat(sql("SELECT id FROM '%s/**/*.parquet' WHERE place = '日本'", folder))
                .isEqualTo("1");
        assertThat(sql("SELECT bool_or(name = 'place')::VARCHAR FROM parquet_schema('%s/**/*.parquet')", folder))
                .isEqualTo(String.valueOf(areInFiles));
        assertThat(placesById(Format.PARQUET.readAll(worker, folder))).isEqualTo(places);
    }

    @Test
    void we_read_the_values_of_its_folders() throws Exception {
        List<String> places = new ArrayList<>(PLACES.subList(0, 11));
        places.add("NULL");
        String list = places.stream()
                .map(place -> place == null ? "NULL" : "$$" + place + "$$")
                .collect(Collectors.joining(",", "[", "]"));

        assertThat(placesById(readDucks(
                        "SELECT unnest(range(12)) AS id, unnest(" + list + ") AS place", ", PARTITION_BY (place)")))
                .isEqualTo(places);
    }

    private static List<String> placesById(List<SourceRecord> records) {
        return records.stream()
                .sorted(Comparator.comparingInt(Format::id))
                .map(record -> ((Struct) record.value()).getString("place"))
                .toList();
    }

    @Test
    void folders_give_the_columns_that_their_files_lack() throws Exception {
        assertThat(Worker.texts(readDucks(
                        "SELECT INTERVAL '14 months 3 days 61.5 seconds' AS v, 'a/b c' AS place",
                        ", PARTITION_BY (place)")))
                .containsExactly("{'v':'P14M3DT1M1.5S','place':'a/b c'}");
    }
}
