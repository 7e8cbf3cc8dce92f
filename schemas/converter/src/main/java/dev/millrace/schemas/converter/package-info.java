/** The converter that configs name, its settings, and its calls to the registry. */
package dev.millrace.schemas.converter;
