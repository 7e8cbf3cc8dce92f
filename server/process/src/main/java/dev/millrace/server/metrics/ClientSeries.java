package dev.millrace.server.metrics;

import dev.millrace.broker.metrics.MetricSink;
import dev.millrace.broker.metrics.MetricSink.Family;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.TreeMap;
import javax.management.AttributeNotFoundException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Reports the connections and bytes of the Kafka clients in this process. They come from JMX, which also has the clients of plugins and jobs. */
public final class ClientSeries {

    private static final String LABEL = "clientid";

    private ClientSeries() {}

    public static void report(MetricSink sink) {
        report(sink, "kafka.producer", "producer");
        report(sink, "kafka.consumer", "consumer");
        report(sink, "kafka.admin.client", "admin-client");
    }

    private static void report(MetricSink sink, String domain, String kind) {
        String prefix = "kafka_" + kind.replace('-', '_') + "_";
        String beans = domain + ":type=" + kind + "-metrics,client-id=*";
        add(sink.gauge(prefix + "connection_count", "Open connections.", LABEL), beans, "connection-count");
        add(sink.counter(prefix + "incoming_byte_total", "Bytes received.", LABEL), beans, "incoming-byte-total");
        add(sink.counter(prefix + "outgoing_byte_total", "Bytes sent.", LABEL), beans, "outgoing-byte-total");
    }

    private static void add(Family family, String beans, String attribute) {
        try {
            read(new ObjectName(beans), attribute).forEach((client, value) -> family.add(value, client));
        } catch (JMException e) {
            throw new IllegalStateException("The attribute " + attribute + " of " + beans + " can't be read", e);
        }
    }

    private static Map<String, Double> read(ObjectName beans, String attribute) throws JMException {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        Map<String, Double> byClient = new TreeMap<>();
        for (ObjectName bean : server.queryNames(beans, null)) {
            String id = bean.getKeyProperty("client-id");
            try {
                byClient.put(
                        id.startsWith("\"") ? ObjectName.unquote(id) : id,
                        ((Number) server.getAttribute(bean, attribute)).doubleValue());
            } catch (InstanceNotFoundException | AttributeNotFoundException e) {
                // The client is being opened or closed, and has no series in this scrape.
            }
        }
        return byClient;
    }
}
