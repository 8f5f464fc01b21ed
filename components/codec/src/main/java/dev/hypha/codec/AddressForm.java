package dev.hypha.codec;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The bytes of an address, its host name if that is known, and its scope. Neither side asks a name server.
final class AddressForm implements PlainForm {
    private static final int IPV6_BYTES = 16;

    @Override
    public Object toPlain(Object value, int depthMax) {
        String text = value.toString(); // unlike getHostName, it looks nothing up
        return List.of(
                ((InetAddress) value).getAddress(),
                text.substring(0, text.lastIndexOf('/')),
                value instanceof Inet6Address address ? address.getScopeId() : 0);
    }

    @Override
    public Object fromPlain(@Nullable Object plain) {
        List<?> parts = PlainForm.parts(plain, 3);
        byte[] bytes = (byte[]) parts.get(0);
        @Nullable String host = parts.get(1).equals("") ? null : (String) parts.get(1);
        int scope = (Integer) parts.get(2);
        try {
            return bytes.length == IPV6_BYTES
                    ? Inet6Address.getByAddress(host, bytes, scope == 0 ? -1 : scope)
                    : InetAddress.getByAddress(host, bytes);
        } catch (UnknownHostException e) {
            throw WireErrors.malformed("an address has " + bytes.length + " bytes");
        }
    }
}
