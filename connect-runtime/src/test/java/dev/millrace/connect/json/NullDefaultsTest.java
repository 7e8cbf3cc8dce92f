package dev.millrace.connect.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.supervision.WarningCapture;
import dev.millrace.rows.contract.problem.WarningListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NullDefaultsTest {

    private static final Schema CUSTOMER = SchemaBuilder.struct()
            .field(
                    "plan",
                    SchemaBuilder.string().optional().defaultValue("basic").build())
            .build();
    private static final Struct WITHOUT_PLAN = new Struct(CUSTOMER);

    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void collectWarnings() {
        WarningCapture.begin((logger, line, thrown) -> warnings.add(line.toString()));
    }

    @AfterEach
    void stopCollecting() {
        WarningListener.OF_THREAD.remove();
    }

    @Test
    void writing_a_default_for_null_warns_once() {
        Converter converter = converter(Map.of());

        converter.fromConnectData("t", CUSTOMER, WITHOUT_PLAN);
        converter.fromConnectData("t", CUSTOMER, WITHOUT_PLAN);

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("Field plan of the value is null", "value.converter.replace.null.with.default=false");
    }

    @Test
    void reading_a_default_for_null_warns() {
        byte[] json =
                converter(Map.of("replace.null.with.default", false)).fromConnectData("t", CUSTOMER, WITHOUT_PLAN);

        Struct read = (Struct) converter(Map.of()).toConnectData("t", json).value();

        assertThat(read.getWithoutDefault("plan")).isEqualTo("basic");
        assertThat(warnings).singleElement().asString().startsWith("Field plan of the value is null");
    }

    @Test
    void a_chosen_replacement_is_quiet() {
        converter(Map.of("replace.null.with.default", true)).fromConnectData("t", CUSTOMER, WITHOUT_PLAN);

        assertThat(warnings).isEmpty();
    }

    private static Converter converter(Map<String, ?> settings) {
        Converter converter = new ExactJsonConverter();
        converter.configure(settings, false);
        return converter;
    }
}
