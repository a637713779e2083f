//! CRC-16/IBM-3740. It finds every error within 16 bits in a row, so every single character that
//! is changed, and every two neighbours that change places.

pub(super) fn of(bytes: &[u8]) -> u16 {
    let mut crc: u16 = 0xffff;
    for byte in bytes {
        crc ^= u16::from(*byte) << 8;
        for _ in 0..8 {
            crc = if crc & 0x8000 == 0 { crc << 1 } else { (crc << 1) ^ 0x1021 };
        }
    }
    crc
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_check_value_of_the_catalogue_holds() {
        assert_eq!(super::of(b"123456789"), 0x29b1);
    }
}
