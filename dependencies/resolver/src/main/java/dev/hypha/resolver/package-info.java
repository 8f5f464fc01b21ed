/// The program that downloads libraries for `hypha run`. It has no API.
package dev.hypha.resolver;
