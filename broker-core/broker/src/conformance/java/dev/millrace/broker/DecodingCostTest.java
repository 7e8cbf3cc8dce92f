package dev.millrace.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.broker.wire.DecodingCost;
import dev.millrace.broker.wire.KeyUse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;

/** Bytes that the walk reads in another way than Kafka's readers would escape its limit. */
class DecodingCostTest {

    @Test
    void ends_where_the_reader_of_each_request_ends_even_in_corrupted_bytes() {
        List<ApiKeys> keys =
                Stream.of(ApiKeys.values()).filter(ApiKeys::hasValidVersion).toList();
        RandomRequests requests = new RandomRequests(new Random(1), keys, List.of("a", ""), List.of(Uuid.ONE_UUID));
        int compared = 0;
        for (int i = 0; i < 20_000; i++) {
            ByteBuffer read = ByteBuffer.wrap(requests.next()).position(Integer.BYTES);
            RequestHeader header;
            ByteBuffer walked;
            try {
                header = RequestHeader.parse(read);
                walked = read.duplicate();
                header.apiKey().messageType.newRequest().read(new ByteBufferAccessor(read), header.apiVersion());
            } catch (RuntimeException malformed) {
                continue;
            }
            if (header.apiKey().isVersionSupported(header.apiVersion())) {
                var schema = header.apiKey().messageType.requestSchemas()[header.apiVersion()];
                assertThat(new DecodingCost(Long.MAX_VALUE, KeyUse.MAPS).add(schema, walked))
                        .as("%s", header)
                        .isTrue();
                assertThat(walked.position()).as("%s", header).isEqualTo(read.position());
                compared++;
            }
        }
        assertThat(compared).isGreaterThan(5_000);
    }
}
