package dev.millrace.schemas.converter.type;

/**
 * The settings that change the mapping.
 *
 * @param writesMetadata whether Avro schemas get the properties {@code connect.*}
 * @param enhanced whether enums are written as enums, and the fields for a union's branches have full names
 * @param scrubsNames whether forbidden names change for good, by Confluent's rule
 * @param keepsNulls whether the null of an optional field stays null, instead of becoming the field's default
 * @param allowsOptionalKeys whether a map whose keys are optional strings is an Avro map
 * @param flattensUnions whether a union of one type is read as that type
 */
public record MappingOptions(
        boolean writesMetadata,
        boolean enhanced,
        boolean scrubsNames,
        boolean keepsNulls,
        boolean allowsOptionalKeys,
        boolean flattensUnions) {}
