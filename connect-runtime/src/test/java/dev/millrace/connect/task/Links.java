package dev.millrace.connect.task;

import dev.millrace.connect.task.convert.Transformations;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.transforms.Transformation;

/** Makes links without a predicate. */
public final class Links {

    private Links() {}

    public static <R extends ConnectRecord<R>> Transformations.Link<R> of(Transformation<R> transformation) {
        return new Transformations.Link<>(transformation, null, false);
    }
}
