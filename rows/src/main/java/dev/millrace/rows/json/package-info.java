/** Owns the codec for JSON: decoders and encoders that an adapter joins into one tree for each schema, and the places of that schema. */
package dev.millrace.rows.json;
