package dev.millrace.streams.record.avro;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.avro.AvroEncoder;
import dev.millrace.rows.avro.AvroEncoders;
import dev.millrace.rows.avro.AvroPrimitive;
import dev.millrace.streams.record.mapping.Shape;
import dev.millrace.streams.record.mapping.Shapes;

/** Compiles the encoder of a shape, for the schema of {@link AvroSchemas}. */
final class AvroWriters {

    private AvroWriters() {}

    static AvroEncoder of(Shape shape) {
        if (shape instanceof Shape.Struct struct) {
            boolean isRequired = struct.equals(Shapes.DECIMAL);
            return AvroEncoders.row(struct.fields().stream()
                    .map(field -> field.with(isRequired ? of(field.shape()) : optional(field.shape())))
                    .toList());
        } else if (shape instanceof Shape.ListOf list) {
            return AvroEncoders.list(optional(list.items()));
        } else if (shape instanceof Shape.MapOf map) {
            return AvroEncoders.map((key, out) -> out.writeString(map.keyText(key)), optional(map.values()));
        }
        Shape.Scalar scalar = (Shape.Scalar) shape;
        AvroPrimitive carrier = AvroPrimitive.of(scalar.carrier());
        return (value, out) -> carrier.write(scalar.encoder().apply(requireNonNull(value)), out);
    }

    private static AvroEncoder optional(Shape shape) {
        AvroEncoder union = AvroEncoders.nullOr(0, 1, of(shape));
        return (value, out) -> union.write(Shape.unwrap(value), out);
    }
}
