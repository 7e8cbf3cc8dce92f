package dev.millrace.rows.avro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.rows.ValueException;
import dev.millrace.rows.binary.BinaryInput;
import dev.millrace.rows.binary.BinaryOutput;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.RandomData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AvroDecodersTest {
    private final AvroDecoder list = AvroDecoders.list(AvroPrimitive.INT32, ArrayList::new);
    private final AvroDecoder map = AvroDecoders.map(AvroPrimitive.STRING, AvroPrimitive.INT32, HashMap::new);

    private static BinaryInput input(String hex) {
        return new BinaryInput(HexFormat.of().parseHex(hex), 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0602040600", "02020404" + "0600", "030402040206" + "00"})
    void a_list_may_have_several_blocks_with_or_without_their_sizes(String hex) throws ValueException {
        assertThat(list.read(input(hex))).isEqualTo(List.of(1, 2, 3));
    }

    @Test
    void a_map_may_repeat_an_entry_but_not_change_it() throws ValueException {
        assertThat(map.read(input("04026102026102" + "00"))).isEqualTo(Map.of("a", 1));
        assertThatThrownBy(() -> map.read(input("04026102026104" + "00"))).hasMessageContaining("two values");
    }

    @Test
    void skipping_passes_exactly_the_bytes_that_avro_writes() throws Exception {
        Schema schema = new Schema.Parser().parse("""
                {"type": "record", "name": "R", "fields": [
                  {"name": "a", "type": ["null", "boolean", "int", "long", "float", "double", "string", "bytes",
                    {"type": "fixed", "name": "F", "size": 3}, {"type": "enum", "name": "E", "symbols": ["A", "B"]}]},
                  {"name": "b", "type": {"type": "map", "values": {"type": "array", "items": ["null", "F", "string"]}}}]}""");
        for (Object record : new RandomData(schema, 200, 1)) {
            var bytes = new ByteArrayOutputStream();
            new GenericDatumWriter<>(schema).write(record, EncoderFactory.get().directBinaryEncoder(bytes, null));
            var in = new BinaryInput(bytes.toByteArray(), 0);

            AvroDecoders.skipping(schema).read(in);

            assertThat(in.remaining()).isZero();
        }
    }

    @Test
    void skipping_refuses_a_record_that_contains_itself_too_often() {
        Schema schema = new Schema.Parser().parse("""
                {"type": "record", "name": "R", "fields": [{"name": "next", "type": ["null", "R"]}]}""");

        assertThatThrownBy(() -> AvroDecoders.skipping(schema).read(input("02".repeat(100_000))))
                .hasMessageContaining("nested more than 200 levels");
    }

    @Test
    void a_payload_of_bytes_has_no_length() throws ValueException {
        Schema bytes = Schema.create(Schema.Type.BYTES);
        var out = new BinaryOutput();

        AvroEncoders.payload(bytes, AvroPrimitive.BYTES).write(new byte[] {1, 2}, out);

        assertThat(out.toBytes()).containsExactly(1, 2);
        assertThat(AvroDecoders.payload(bytes, AvroPrimitive.BYTES).read(input("0102")))
                .isEqualTo(new byte[] {1, 2});
    }
}
