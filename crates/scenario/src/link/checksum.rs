//! CRC-16/IBM-3740. It finds every error within 16 bits in a row, so every single character that
//! is changed, and every two neighbours that change places.

use crc::{CRC_16_IBM_3740, Crc, NoTable};

pub(super) fn of(bytes: &[u8]) -> u16 {
    Crc::<u16, NoTable>::new(&CRC_16_IBM_3740).checksum(bytes)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_check_value_of_the_catalogue_holds() {
        assert_eq!(super::of(b"123456789"), 0x29b1);
    }
}
