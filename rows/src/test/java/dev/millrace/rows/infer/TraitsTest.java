package dev.millrace.rows.infer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.millrace.rows.ValueException;
import dev.millrace.rows.connect.CellText;
import dev.millrace.rows.connect.ConnectValues;
import dev.millrace.rows.connect.TypeNames;
import dev.millrace.rows.connect.ValueText;
import dev.millrace.rows.connect.Widening;
import dev.millrace.rows.connect.WiderTypes;
import dev.millrace.rows.connect.Zeros;
import dev.millrace.rows.connect.document.DetectedTypes;
import dev.millrace.rows.connect.document.RecordDecoder;
import dev.millrace.rows.connect.document.TypeRules;
import dev.millrace.rows.value.JsonReader;
import dev.millrace.rows.value.NumberSymbols;
import dev.millrace.rows.value.Numbers;
import dev.millrace.rows.value.Times;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The laws of the lattice, as its users see them: in the types that they get. */
class TraitsTest {

    private static final int ROUNDS = 1_000;
    private static final JsonFactory JSON = new JsonFactory();
    private static final String NUMBERS =
            "0|-3|950|9007199254740993|9223372036854775808|1.50|-0.25|1.500|1.5|0.30000000000000004|0.12345678901234567890|1e-05|1.5E7";
    private static final String TIMES =
            "2024-03-01|2024-03-01 10:00|2024-03-01T10:00:00.123+01:00|2024-03-01 10:00:00.123456|2024-03-01 10:00:00.123456789";
    private static final String OTHER_CELLS = "1,5|1.234,50|1,234|1,234.50|7|1.500|1/2/2024|27/8/2024";

    private final Random random = new Random(1);

    private List<String> some(String... groups) {
        String[] values = groups[random.nextInt(groups.length)].split("\\|");
        return random.ints(1 + random.nextInt(4), 0, values.length)
                .mapToObj(i -> values[i])
                .toList();
    }

    private List<String> twiceInAnyOrder(List<String> values) {
        List<String> all = new ArrayList<>(values);
        all.addAll(values);
        Collections.shuffle(all, random);
        return all;
    }

    private static FoundType typeOf(List<String> cells, TypeSearch.Mode mode) {
        var search = new TypeSearch("c", NumberSymbols.PLAIN, mode, true);
        cells.forEach(search::add);
        return search.type();
    }

    @ParameterizedTest
    @EnumSource
    void the_type_of_cells_depends_neither_on_their_order_nor_on_repetition(TypeSearch.Mode mode) {
        for (int i = 0; i < ROUNDS; i++) {
            List<String> cells = some(NUMBERS, TIMES, OTHER_CELLS, "true|FALSE|1|x|2024-03-01");

            assertThat(typeOf(twiceInAnyOrder(cells), mode)).as("%s", cells).isEqualTo(typeOf(cells, mode));
        }
    }

    @Test
    void each_cell_fits_the_exact_type_of_its_column() throws ValueException {
        for (int i = 0; i < ROUNDS; i++) {
            List<String> cells = some(NUMBERS, TIMES);
            FoundType type = typeOf(cells, TypeSearch.Mode.EXACT);
            Schema schema = TypeNames.optional(type.name());
            for (String cell : cells) {
                Object value = ConnectValues.toJava(schema, ConnectValues.toConnect(schema, cell));
                if (cell.startsWith("2024")) {
                    assertThat(Times.toInstant(value, ZoneOffset.UTC)).isEqualTo(Times.toInstant(cell, ZoneOffset.UTC));
                } else {
                    assertThat(Numbers.toDecimal(value))
                            .as("%s in %s", cell, type)
                            .isEqualByComparingTo(cell);
                }
            }
        }
    }

    @Test
    void a_join_of_scales_has_a_scale_only_if_they_are_equal() {
        for (int one = 0; one < 70; one++) {
            for (int other = 0; other < 70; other++) {
                assertThat(Traits.scale(Traits.ofScale(one) | Traits.ofScale(other)))
                        .isEqualTo(one == other ? one : -1);
            }
        }
    }

    @Test
    void the_join_of_stored_types_is_idempotent_commutative_and_associative() {
        String[] types = "null boolean string array object json int64 float64 decimal decimal(0) decimal(2)".split(" ");
        for (String a : types) {
            assertThat(join(a, a)).isEqualTo(a);
            for (String b : types) {
                assertThat(join(a, b)).isEqualTo(join(b, a));
                for (String c : types) {
                    assertThat(join(join(a, b), c)).as("%s %s %s", a, b, c).isEqualTo(join(a, join(b, c)));
                }
            }
        }
    }

    private static String join(String one, String other) {
        return Typing.DOCUMENTS.typeName(Traits.ofType(one) | Traits.ofType(other), true);
    }

    private List<String> documents() {
        List<String> forms = some("%s|%s|[%s]|{\"x\":%s}|{\"y\":[%s,null]}");
        return some(NUMBERS, NUMBERS + "|true|null|\"a\"").stream()
                .map(value ->
                        "{\"f\":" + forms.get(random.nextInt(forms.size())).formatted(value) + "}")
                .toList();
    }

    private static JsonParser at(String document) throws IOException {
        JsonParser json = JSON.createParser(document);
        json.nextToken();
        return json;
    }

    private static DetectedTypes typesOf(List<String> documents) throws IOException, ValueException {
        var types = new DetectedTypes(new TypeRules(Map.of(), null, false, false));
        for (String document : documents) {
            types.observe(at(document));
            types.accept();
        }
        return types;
    }

    @Test
    void the_types_of_documents_depend_neither_on_their_order_nor_on_repetition() throws Exception {
        for (int i = 0; i < ROUNDS; i++) {
            List<String> documents = documents();

            assertThat(JsonReader.read(typesOf(twiceInAnyOrder(documents)).stored()))
                    .as("%s", documents)
                    .isEqualTo(JsonReader.read(typesOf(documents).stored()));
        }
    }

    @Test
    void each_document_fits_the_types_that_were_stored_for_them_all() throws Exception {
        for (int i = 0; i < ROUNDS; i++) {
            List<String> documents = documents();
            DetectedTypes restored = typesOf(List.of());
            restored.restore(typesOf(documents).stored());
            RecordDecoder decoder = restored.settle(true, field -> {});
            for (String document : documents) {
                assertThat(CellText.document(ValueText.COMPACT.of(null, decoder.of(at(document)))))
                        .as("%s", documents)
                        .isEqualTo(CellText.document(document));
            }
        }
    }

    @Test
    void the_wider_schema_is_the_same_in_either_order_and_takes_the_values_of_both() throws ValueException {
        List<Schema> schemas = Stream.of(
                        "boolean int8 int64 float32 float64 decimal decimal(2) string bytes json date time time(6) timestamp timestamp(9) local_timestamp(6) [int32] [date]"
                                .split(" "))
                .map(TypeNames::optional)
                .toList();
        for (Schema one : schemas) {
            assertThat(WiderTypes.of(one, one)).isEqualTo(one);
            for (Schema other : schemas) {
                Schema wider = WiderTypes.of(one, other);
                assertThat(wider).isEqualTo(WiderTypes.of(other, one)).isEqualTo(WiderTypes.of(wider, one));
                ConnectSchema.validateValue(wider, Widening.of(one, wider).apply(Zeros.of(one)));
            }
        }
    }
}
