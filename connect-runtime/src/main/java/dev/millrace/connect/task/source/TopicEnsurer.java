package dev.millrace.connect.task.source;

/** Creates topics before they are written to. */
public interface TopicEnsurer {

    /**
     * Waits until the topic exists and accepts records, or leaves it to the broker's automatic creation.
     *
     * @throws org.apache.kafka.connect.errors.ConnectException when it can't be created
     */
    void ensure(String topic);
}
