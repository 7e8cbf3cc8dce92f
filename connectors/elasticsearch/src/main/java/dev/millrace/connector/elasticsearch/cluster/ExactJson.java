package dev.millrace.connector.elasticsearch.cluster;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.io.InputStream;

/** Parses responses with all digits of their numbers, and in bounded memory. */
public final class ExactJson {

    /** A token can have one byte of text, and its node a hundred in memory. */
    private static final int BYTES_PER_TOKEN = 12;

    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private ExactJson() {}

    /**
     * Parses a response.
     *
     * @throws com.fasterxml.jackson.core.exc.StreamConstraintsException when it is too long, or has too many values
     */
    public static Rest.Answer read(InputStream text, int bytesMax) throws IOException {
        JsonFactory bounded = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxDocumentLength(bytesMax)
                        .maxStringLength(bytesMax)
                        .maxTokenCount(bytesMax / BYTES_PER_TOKEN)
                        .build())
                .build();
        try (JsonParser parser = new Decimals(bounded.createParser(text))) {
            JsonNode json = JSON.readTree(parser);
            if (json == null) {
                throw Code.INVALID_SETTING
                        .of("the response is empty: is {connection.url} that of another service?")
                        .inside(IOException::new);
            }
            long bytes = parser.currentLocation().getByteOffset();
            return new Rest.Answer(json, Math.max(bytes, parser.currentTokenCount() * BYTES_PER_TOKEN));
        }
    }

    /** Makes a decimal of each number with a fraction, except of -0.0, which only a float has. */
    private static final class Decimals extends JsonParserDelegate {

        Decimals(JsonParser parser) {
            super(parser);
        }

        @Override
        public NumberTypeFP getNumberTypeFP() throws IOException {
            boolean isNegativeZero = getTextCharacters()[getTextOffset()] == '-'
                    && getDecimalValue().signum() == 0;
            return isNegativeZero ? NumberTypeFP.DOUBLE64 : NumberTypeFP.BIG_DECIMAL;
        }

        /** Called for -0.0 only, which the parser holds as a decimal by then. */
        @Override
        public double getDoubleValue() {
            return -0.0;
        }
    }
}
