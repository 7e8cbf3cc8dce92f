/** The mapping that reading and writing share: schemas, scalars, and values without a schema. */
package dev.millrace.schemas.converter.type;
