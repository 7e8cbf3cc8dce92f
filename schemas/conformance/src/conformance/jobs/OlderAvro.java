import dev.millrace.schemas.serde.AvroSerde;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Produced;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.avro.Schema;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileStream;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.avro.specific.SpecificDatumWriter;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Needs its own Avro: the server's has no bzip2, and does not trust the job's class. */
public class OlderAvro implements Job {

    @Override
    public Topology build(JobContext context) {
        Serde<Buyer> buyers = AvroSerde.forValues(Buyer.class, context.serdeSettings());
        var builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.ByteArray(), buyers))
                .mapValues(OlderAvro::throughContainerFile)
                .to("out", Produced.with(Serdes.ByteArray(), buyers));
        return builder.build();
    }

    private static Buyer throughContainerFile(Buyer buyer) {
        buyer.put(0, buyer.get(0) + " by Avro " + Schema.class.getPackage().getImplementationVersion());
        var file = new ByteArrayOutputStream();
        try {
            try (var writer = new DataFileWriter<>(new SpecificDatumWriter<>(Buyer.class))) {
                writer.setCodec(CodecFactory.bzip2Codec()).create(Buyer.SCHEMA$, file).append(buyer);
            }
            var bytes = new ByteArrayInputStream(file.toByteArray());
            try (var reader = new DataFileStream<>(bytes, new SpecificDatumReader<>(Buyer.class))) {
                return reader.next();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
