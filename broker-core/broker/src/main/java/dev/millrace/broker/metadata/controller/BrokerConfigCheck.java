package dev.millrace.broker.metadata.controller;

import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/** Port for the checks of a broker's dynamic configs that only this broker can make, such as reading a key store. */
public interface BrokerConfigCheck {

    BrokerConfigCheck NONE = (broker, before, after) -> {};

    /**
     * May block on files, like a policy.
     *
     * @throws ConfigException with one line for the user
     */
    void check(int broker, Map<String, String> before, Map<String, String> after);
}
