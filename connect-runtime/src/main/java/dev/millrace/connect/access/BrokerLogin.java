package dev.millrace.connect.access;

import java.util.Map;
import java.util.concurrent.CompletionStage;

/** A password or token that the brokers have accepted. Two are equal only if they are the same object. Any thread. */
public interface BrokerLogin {

    /** Returns all settings that a Kafka client needs to connect as the user. They contain the secret. */
    Map<String, Object> clientSettings();

    /** Completes when the user has logged out, the brokers refuse the login, or it is unused. Clients must be closed then. */
    CompletionStage<Void> ended();
}
