package dev.millrace.pipeline.code;

import dev.millrace.streams.record.DeclaredType;
import java.util.List;

/**
 * The type of a stream that a job writes to a topic, as the compiler has seen it.
 *
 * @param name the binary name of its class
 */
public record OutputType(String name, List<OutputType> arguments) {

    static final OutputType UNKNOWN = new OutputType(Object.class.getName(), List.of());

    public DeclaredType load(ClassLoader classes) {
        try {
            return new DeclaredType(
                    Class.forName(name, false, classes),
                    arguments.stream().map(argument -> argument.load(classes)).toList());
        } catch (ClassNotFoundException e) {
            return DeclaredType.ANY; // The compiler writes no class for a local record in dead code.
        }
    }
}
