package dev.millrace.streams.record.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys such as hashes, whose first bytes may look like those of Avro. */
class BinaryKeysTest {

    private static final Map<String, Object> REGISTRY = Map.of("schema.registry.url", "mock://binary-keys");
    private static final String HASH = "9e107d9d372bb6826bd81d3542a419d6aabbcc";

    private final TopicFormat avro = new TopicFormat(Format.AVRO, REGISTRY);

    @ParameterizedTest
    @ValueSource(strings = {"00" + HASH, "01" + HASH})
    void reads_a_hash_that_starts_like_avro(String hex) {
        byte[] hash = HexFormat.of().parseHex(hex);
        for (TopicFormat format : List.of(TopicFormat.DEFAULT, avro)) {
            assertThat(key(format, "hashes", String.class, hash))
                    .isEqualTo(Base64.getEncoder().encodeToString(hash));
            assertThat(key(format, "hashes", byte[].class, hash)).isEqualTo(hash);
        }
    }

    @Test
    void reads_an_avro_key_that_was_copied_from_another_topic() {
        byte[] key = avro.serde(String.class, true).serializer().serialize("original", "ada");
        assertThat(key(avro, "mirror", String.class, key)).isEqualTo("ada");
    }

    @Test
    void refuses_an_unknown_schema_in_a_topic_with_avro_keys() {
        avro.serde(String.class, true).serializer().serialize("users", "ada");
        assertThatThrownBy(() -> key(avro, "users", String.class, HexFormat.of().parseHex("007f" + HASH)))
                .hasMessageContaining("Topic users");
    }

    @ParameterizedTest
    @EnumSource(names = {"CONNECT_JSON", "JSON", "AVRO"}) // A text key has no schema.
    void reads_a_key_with_the_schema_bytes_as_base64(Format format) {
        var topics = new TopicFormat(format, REGISTRY);
        byte[] key = topics.serde(byte[].class, true).serializer().serialize("blobs", new byte[] {-1, -1, -1});
        assertThat(key(topics, "blobs", String.class, key)).isEqualTo("////");
    }

    private static <T> T key(TopicFormat format, String topic, Class<T> type, byte[] bytes) {
        return format.serde(type, true).deserializer().deserialize(topic, bytes);
    }
}
