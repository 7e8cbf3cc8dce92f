/** The mapping that reading and writing share: names, properties, scalars, and values without a schema. */
package dev.millrace.schemas.converter.type;
