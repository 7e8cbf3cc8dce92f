import dev.millrace.streams.JobContext;
import dev.millrace.streams.kafka.KafkaJob;
import java.util.Properties;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;

/** A job of Kafka Streams that uses the default serdes. */
public class Repeat implements KafkaJob {

    @Override
    public Topology build(JobContext context, Properties config) {
        if (config.containsKey("schema.registry.url")) {
            throw new IllegalArgumentException("the run's registry would replace a default of the job");
        }
        var builder = new StreamsBuilder();
        builder.<Object, GenericRecord>stream("shouted")
                .mapValues(order -> {
                    order.put("customer", order.get("customer").toString().repeat(2));
                    return order;
                })
                .to("out");
        return builder.build(config);
    }
}
