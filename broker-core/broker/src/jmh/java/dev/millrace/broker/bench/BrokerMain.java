package dev.millrace.broker.bench;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.utils.Utils;

/** Starts a single broker from a settings file. Stops on SIGTERM. */
final class BrokerMain {

    private BrokerMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Broker broker = Broker.start(BrokerConfig.parse(Utils.propsToStringMap(Utils.loadProps(arguments[0]))));
        Runtime.getRuntime().addShutdownHook(new Thread(broker::close));
        new CountDownLatch(1).await();
    }
}
