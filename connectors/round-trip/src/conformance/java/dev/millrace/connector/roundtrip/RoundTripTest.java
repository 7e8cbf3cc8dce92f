package dev.millrace.connector.roundtrip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.millrace.connector.elasticsearch.RealElasticsearch;
import dev.millrace.connector.roundtrip.Database.Product;
import dev.millrace.connector.roundtrip.Outcome.Result;
import dev.millrace.connector.roundtrip.Trip.Report;
import dev.millrace.testing.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes each column type of each database, with its extremes and random values, through each source, converter and sink,
 * and back. Outside the profile {@code all} it takes a sample of each database's types. {@code -Dseed=N} chooses other
 * random values, {@code -Dtypes=REGEX} other types, and {@code -Dupdate.docs} rewrites the manual's tables.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RoundTripTest {

    private static final long PAGE_SEED = 1;
    private static final long SEED = Long.getLong("seed", PAGE_SEED);
    private static final String TYPES = System.getProperty("types", "");
    private static final boolean UPDATES_PAGE = System.getProperty("update.docs") != null;
    private static final boolean IS_SAMPLED = !Sample.isWhole() && TYPES.isEmpty() && !UPDATES_PAGE;
    private static final int TYPES_PER_SAMPLED_TYPE = 5;
    private static final Path PAGE = Path.of("../../docs/connectors/types.md");
    private static final String BEGIN = "<!-- types:begin -->\n";
    private static final String END = "<!-- types:end -->";

    private static final Map<Product, Database> DATABASES = new EnumMap<>(Product.class);
    private static final List<Way> WAYS = new ArrayList<>();
    private static final TypeTable TABLE = new TypeTable();

    @BeforeAll
    static void startServers(@TempDir Path folder) throws SQLException {
        Logger.getLogger("").getHandlers()[0].setLevel(Level.SEVERE);
        WAYS.add(new Way.Direct("same type", Format.WITH_SCHEMAS));
        WAYS.add(new Way.Direct("plain JSON", Format.PLAIN));
        WAYS.add(new Way.Direct("Avro", Format.AVRO));
        WAYS.add(new Way.Direct("widened Avro", Format.WIDENED_AVRO));
        for (Product product : Product.values()) {
            DATABASES.put(product, new Database(product, folder));
            WAYS.add(new Way.NewTable(DATABASES.get(product)));
        }
        WAYS.add(new Way.Csv(folder));
        WAYS.add(new Way.JsonLines(folder));
        WAYS.add(new Way.Parquet(folder));
        WAYS.add(new Way.Index(RealElasticsearch.url()));
    }

    @AfterAll
    static void closeDatabases() throws SQLException {
        for (Database database : DATABASES.values()) {
            database.close();
        }
    }

    static List<ColumnType> types() throws IOException {
        List<ColumnType> types = new ArrayList<>();
        for (Product product : Product.values()) {
            List<ColumnType> own = new ArrayList<>(ColumnType.of(product));
            if (IS_SAMPLED) {
                own.retainAll(Sample.of(own.size() / TYPES_PER_SAMPLED_TYPE, own));
            }
            types.addAll(own);
        }
        types.removeIf(type -> !TYPES.isEmpty() && !type.toString().matches(TYPES));
        return types;
    }

    @Order(1)
    @ParameterizedTest
    @MethodSource("types")
    void each_value_is_equal_or_its_column_is_named(ColumnType type) throws Exception {
        Map<String, Report> reports = trips(type, Map.of());
        TABLE.add(type, reports);
        // The default field of a time has milliseconds, and its warning would excuse any change of the column.
        List<String> faults = faults(type, "defaults", reports, !type.hasTimeOfDay());
        if (type.hasTimeOfDay()) {
            Map<String, String> finer = Map.of("timestamp.granularity", "exact");
            faults.addAll(faults(type, "exact", trips(type, finer), true));
        }
        assertThat(faults).as("%s, seed %d", type, SEED).isEmpty();
    }

    @Order(2)
    @Test
    void the_manual_has_these_results() throws IOException {
        assumeTrue(SEED == PAGE_SEED && TYPES.isEmpty(), "the manual has all types, with the default seed");
        assertThat(TABLE.rows()).isEqualTo(types().size());
        String page = Files.readString(PAGE);
        if (IS_SAMPLED) {
            assertThat(page.lines())
                    .as("-Dupdate.docs rewrites the page")
                    .containsSubsequence(TABLE.markdown().lines().toList());
            return;
        }
        String current =
                page.substring(0, page.indexOf(BEGIN)) + BEGIN + TABLE.markdown() + page.substring(page.indexOf(END));
        if (UPDATES_PAGE) {
            Files.writeString(PAGE, current);
        }
        assertThat(PAGE).as("-Dupdate.docs rewrites the page").hasContent(current);
    }

    private static Map<String, Report> trips(ColumnType type, Map<String, String> sourceSettings) throws Exception {
        Map<String, Report> reports = new LinkedHashMap<>();
        for (Way way : WAYS) {
            Database home = DATABASES.get(type.product());
            reports.put(way.title(), Trip.make(home, type, sourceSettings, type.specimens(SEED), way));
        }
        return reports;
    }

    /**
     * Prints each value that is not equal, and returns the faults among them.
     *
     * @param isStrict whether usual values must reach a column of their own type, and may nowhere change
     */
    private static List<String> faults(
            ColumnType type, String settings, Map<String, Report> reports, boolean isStrict) {
        List<String> faults = new ArrayList<>();
        reports.forEach((way, report) -> report.outcomes().forEach((specimen, outcome) -> {
            if (outcome.result() == Result.EQUAL) {
                return;
            }
            String line = "%s, %s, %s: %.60s %s: %s"
                    .formatted(type, settings, way, specimen, outcome.result(), outcome.detail());
            System.out.println(line);
            boolean isAllowed = !isStrict
                    || specimen.isExtreme()
                    || (outcome.result() == Result.REFUSED
                            && !way.equals(WAYS.get(0).title()));
            if (outcome.result() == Result.WRONG || !isAllowed) {
                faults.add(line);
            }
        }));
        faults.addAll(worseInAvro(type, settings, reports));
        return faults;
    }

    /** Returns the values that fare worse in Avro than in JSON with schemas. */
    private static List<String> worseInAvro(ColumnType type, String settings, Map<String, Report> reports) {
        Map<Specimen, Outcome> json = reports.get(WAYS.get(0).title()).outcomes();
        List<String> faults = new ArrayList<>();
        for (Way way : WAYS) {
            if (way.format().isAvro()) {
                reports.get(way.title()).outcomes().forEach((specimen, avro) -> {
                    // Avro's strings are UTF-8, which has no form for this. JSON has an escape.
                    boolean isBeyondAvro = avro.detail().contains("half of a surrogate pair");
                    if (avro.result() != Result.EQUAL
                            && avro.result() != json.get(specimen).result()
                            && !isBeyondAvro) {
                        faults.add("%s, %s, %s: %.60s %s, but in JSON %s"
                                .formatted(type, settings, way.title(), specimen, avro, json.get(specimen)));
                    }
                });
            }
        }
        return faults;
    }
}
