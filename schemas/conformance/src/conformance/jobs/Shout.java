import dev.millrace.schemas.serde.AvroSerde;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.Topology;
import dev.millrace.streams.kstream.Consumed;
import dev.millrace.streams.kstream.Produced;
import java.util.Locale;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.common.serialization.Serde;

/** A job of streams-dsl that creates its serdes. */
public class Shout implements Job {

    @Override
    public Topology build(JobContext context) {
        Serde<Object> keys = AvroSerde.forKeys(context.serdeSettings());
        Serde<GenericRecord> orders = AvroSerde.forValues(context.serdeSettings());
        var builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(keys, orders))
                .mapValues(order -> {
                    order.put("customer", order.get("customer").toString().toUpperCase(Locale.ROOT));
                    return order;
                })
                .to("shouted", Produced.with(keys, orders));
        return builder.build();
    }
}
