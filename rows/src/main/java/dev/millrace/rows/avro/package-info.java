/** Owns the codec for Avro: decoders and encoders that an adapter joins into one tree for each schema. */
package dev.millrace.rows.avro;
